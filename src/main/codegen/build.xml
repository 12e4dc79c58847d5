<?xml version="1.0" encoding="UTF-8"?>
<!-- Generates the Java sources of messages, services and contracts. pom.xml runs it, and resolves the generators. -->
<project xmlns:unless="ant:unless" default="generate">
  <property name="sources" location="${project.build.directory}/generated-sources"/>
  <property name="work" location="${project.build.directory}/codegen"/>

  <presetdef name="generator">
    <exec executable="${java.home}/bin/java" failonerror="true">
      <arg line="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dfile.encoding=UTF-8"/>
    </exec>
  </presetdef>

  <macrodef name="protoc">
    <attribute name="scope"/>
    <attribute name="protos"/>
    <sequential>
      <mkdir dir="${work}/@{scope}"/>
      <apply executable="${work}/protoc.exe" dir="@{protos}" relative="true" parallel="true" failonerror="true">
        <arg line="--include_imports --include_source_info"/>
        <arg value="--descriptor_set_out=${work}/@{scope}.binpb"/>
        <arg value="--java_out=${work}/@{scope}"/>
        <fileset dir="@{protos}" includes="**/*.proto"/>
      </apply>
    </sequential>
  </macrodef>

  <!-- Unchanged files keep their timestamps, so that they are not compiled again. -->
  <macrodef name="update">
    <attribute name="from"/>
    <attribute name="to"/>
    <sequential>
      <mkdir dir="@{to}"/>
      <copy todir="@{to}" overwrite="true">
        <fileset dir="@{from}">
          <different targetdir="@{to}" ignoreFileTimes="true"/>
        </fileset>
      </copy>
      <delete>
        <fileset dir="@{to}">
          <present targetdir="@{from}" present="srconly"/>
        </fileset>
      </delete>
    </sequential>
  </macrodef>

  <!-- A build folder without this stamp may hold classes of moved sources that Maven has no record of. -->
  <property name="stamp" location="${project.build.directory}/classes.stamp"/>
  <available property="stamped" file="${stamp}"/>
  <target name="delete-stale-classes" unless="stamped">
    <delete dir="${project.build.directory}/classes"/>
    <delete dir="${project.build.directory}/test-classes"/>
    <delete dir="${project.build.directory}/maven-status"/>
    <touch file="${stamp}" mkdirs="true"/>
  </target>

  <!-- Maven copies resources, but never deletes the copy of a deleted or moved one. -->
  <target name="delete-stale-resources">
    <delete quiet="true">
      <fileset dir="${project.build.directory}/classes" excludes="**/*.class" erroronmissingdir="false"/>
      <fileset dir="${project.build.directory}/test-classes" excludes="**/*.class" erroronmissingdir="false">
        <present targetdir="src/test/resources" present="srconly"/>
      </fileset>
    </delete>
  </target>

  <!-- Folders count, because deleting a file changes only its folder. pom.xml has the generators' versions. -->
  <macrodef name="current">
    <attribute name="name"/>
    <attribute name="inputs"/>
    <sequential>
      <uptodate property="@{name}.current" targetfile="${sources}/@{name}/generated.stamp">
        <srcresources>
          <fileset dir="." includes="pom.xml,src/main/codegen/*,@{inputs}"/>
          <dirset dir="." includes="@{inputs}"/>
        </srcresources>
      </uptodate>
    </sequential>
  </macrodef>

  <target name="generate" depends="delete-stale-classes,delete-stale-resources">
    <delete dir="${work}"/>
    <!-- Stamps get the time of the start, so that an edit during the build counts for the next one. -->
    <touch file="${work}/generated.stamp" mkdirs="true"/>
    <copy tofile="${work}/protoc.exe">
      <restrict>
        <path path="${generators}"/>
        <name name="*.exe"/>
      </restrict>
    </copy>
    <chmod file="${work}/protoc.exe" perm="u+x"/>
    <pathconvert property="generator.jars">
      <restrict>
        <path path="${generators}"/>
        <name name="*.jar"/>
      </restrict>
    </pathconvert>
    <current name="messages" inputs="src/main/proto/**,src/test/proto/**"/>
    <current name="contracts" inputs="contracts/artifacts/**,contracts/script/WrapperGenerator.java"/>
    <parallel>
      <sequential unless:set="messages.current">
        <protoc scope="main" protos="src/main/proto"/>
        <protoc scope="test" protos="src/test/proto"/>
        <generator>
          <arg value="-cp"/>
          <arg path="${generator.jars}"/>
          <arg file="src/main/codegen/ServiceGenerator.java"/>
          <arg file="${work}/main.binpb"/>
          <arg file="${work}/main"/>
        </generator>
        <update from="${work}/main" to="${sources}/messages"/>
        <update from="${work}/test" to="${project.build.directory}/generated-test-sources/messages"/>
        <copy file="${work}/generated.stamp" todir="${sources}/messages" overwrite="true" preservelastmodified="true"/>
      </sequential>
      <!-- From contracts/artifacts: neither Node nor a Solidity compiler is needed. -->
      <sequential unless:set="contracts.current">
        <generator>
          <arg value="-cp"/>
          <arg path="${generator.jars}:${libraries}"/>
          <arg file="contracts/script/WrapperGenerator.java"/>
          <arg file="contracts/artifacts"/>
          <arg file="${work}/contracts"/>
          <arg value="computer.autonet.adapter.chain.contract"/>
        </generator>
        <update from="${work}/contracts" to="${sources}/contracts"/>
        <copy file="${work}/generated.stamp" todir="${sources}/contracts" overwrite="true" preservelastmodified="true"/>
      </sequential>
    </parallel>
  </target>
</project>
