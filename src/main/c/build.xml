<?xml version="1.0" encoding="UTF-8"?>
<!-- Builds the native kernels for this machine; pom.xml runs it. Without a shell or a compiler the build goes on without them. -->
<project xmlns:unless="ant:unless" default="compile">
  <property name="native" location="${project.build.directory}/native"/>
  <property name="package" value="computer/autonet/ml/tensor/native"/>
  <uptodate property="current" targetfile="${native}/built.stamp">
    <srcresources>
      <fileset dir="src/main/c"/>
      <dirset dir="src/main/c"/>
    </srcresources>
  </uptodate>

  <target name="compile" unless="current">
    <delete dir="${native}"/>
    <mkdir dir="${native}/${package}"/>
    <!-- The shell always succeeds, because Maven would log any other status as an error. -->
    <exec executable="sh" failifexecutionfails="false" output="${native}/build.log">
      <env key="JAVA_HOME" value="${java.home}"/>
      <arg value="-c"/>
      <arg value='if sh "$0" "$1"; then touch "$1/built.stamp"; fi'/>
      <arg file="src/main/c/build"/>
      <arg file="${native}"/>
    </exec>
    <available property="built" file="${native}/built.stamp"/>
    <echo unless:set="built" level="info" message="No native kernels were built, so the Java kernels will run; see ${native}/build.log"/>
  </target>

  <!-- Also removes a library of older sources. -->
  <target name="install">
    <sync todir="${project.build.directory}/classes/${package}" overwrite="true">
      <fileset dir="${native}/${package}"/>
    </sync>
  </target>
</project>
