FROM eclipse-temurin:25-jdk-noble
RUN apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y \
      build-essential bzip2 curl git gnuplot-nox golang-go graphviz maven python3 sudo unzip \
    && echo 'ubuntu ALL=(root) NOPASSWD:ALL' >/etc/sudoers.d/ubuntu
