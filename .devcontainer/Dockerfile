FROM eclipse-temurin:25-jdk-noble
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y \
      build-essential bzip2 curl git gnuplot-nox golang-go graphviz libatomic1 python3 sudo unzip \
    && echo 'ubuntu ALL=(root) NOPASSWD:ALL' >/etc/sudoers.d/ubuntu

# The Maven and the Node.js of Ubuntu are too old.
COPY --from=maven:3.10-eclipse-temurin-25 /usr/share/maven /opt/maven
COPY --from=node:26-slim /usr/local /opt/node
ENV PATH=/opt/maven/bin:/opt/node/bin:$PATH
