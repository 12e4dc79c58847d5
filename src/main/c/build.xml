<?xml version="1.0" encoding="UTF-8"?>
<!-- Builds the native kernels for this machine; pom.xml runs it. Without a shell or a compiler the build goes on without them. -->
<project xmlns:if="ant:if" xmlns:unless="ant:unless" default="compile">
  <property name="native" location="${project.build.directory}/native"/>
  <property name="package" value="computer/autonet/ml/tensor/native"/>
  <uptodate property="current" targetfile="${native}/built.stamp">
    <srcfiles dir="src/main/c"/>
  </uptodate>

  <target name="compile" unless="current">
    <delete dir="${native}"/>
    <mkdir dir="${native}/${package}"/>
    <exec executable="sh" failifexecutionfails="false" resultproperty="status" output="${native}/build.log">
      <env key="JAVA_HOME" value="${java.home}"/>
      <arg file="src/main/c/build"/>
      <arg file="${native}"/>
    </exec>
    <condition property="built">
      <equals arg1="${status}" arg2="0"/>
    </condition>
    <touch if:set="built" file="${native}/built.stamp"/>
    <echo unless:set="built" level="info" message="No native kernels were built, so the Java kernels will run; see ${native}/build.log"/>
  </target>

  <!-- Also removes a library of older sources. -->
  <target name="install">
    <sync todir="${project.build.directory}/classes/${package}" overwrite="true">
      <fileset dir="${native}/${package}"/>
    </sync>
  </target>
</project>
