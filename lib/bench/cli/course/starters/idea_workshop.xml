<?xml version="1.0" encoding="UTF-8"?>
<module type="JAVA_MODULE" version="4">
  <component name="NewModuleRootManager" LANGUAGE_LEVEL="JDK_25">
    <output url="file://$MODULE_DIR$/.ide/classes" />
    <output-test url="file://$MODULE_DIR$/.ide/test-classes" />
    <content url="file://$MODULE_DIR$">
      <sourceFolder url="file://$MODULE_DIR$" isTestSource="false" />
      <sourceFolder url="file://$MODULE_DIR$/lib" isTestSource="false" />
      <sourceFolder url="file://$MODULE_DIR$/tests" isTestSource="true" />
      <excludeFolder url="file://$MODULE_DIR$/.ide" />
      <excludeFolder url="file://$MODULE_DIR$/store" />
    </content>
    <orderEntry type="inheritedJdk" />
    <orderEntry type="sourceFolder" forTests="false" />
    <orderEntry type="module-library">
      <library>
        <CLASSES>
          <root url="file://$MODULE_DIR$/.ide/jars" />
        </CLASSES>
        <jarDirectory url="file://$MODULE_DIR$/.ide/jars" recursive="false" />
      </library>
    </orderEntry>
  </component>
</module>
