<!--
  The terminal shows what this program warns of, and errors of the libraries below it; what those warn of is in the node's
  log file (service.log.LogFile). AUTONET_LOG=WARN (or INFO, DEBUG) brings everything of that level to the terminal, too.
-->
<configuration>
  <conversionRule conversionWord="msg" class="computer.autonet.app.log.EscapedMessage"/>
  <conversionRule conversionWord="ex" class="computer.autonet.app.log.EscapedStackTrace"/>
  <appender name="ours" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${AUTONET_LOG:-${autonet.terminal.level:-WARN}}</level>
    </filter>
    <filter class="computer.autonet.app.log.StalledJournalFilter"/>
    <encoder>
      <charset>UTF-8</charset>
      <pattern>%d{HH:mm:ss} %-5level %msg%n%ex</pattern>
    </encoder>
  </appender>
  <appender name="others" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${AUTONET_LOG:-ERROR}</level>
    </filter>
    <filter class="computer.autonet.app.log.StalledJournalFilter"/>
    <filter class="computer.autonet.app.log.JoinAdviceFilter"/>
    <encoder>
      <charset>UTF-8</charset>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{24} %msg%n%ex</pattern>
    </encoder>
  </appender>
  <appender name="consequences" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>${AUTONET_LOG:-OFF}</level>
    </filter>
    <encoder>
      <charset>UTF-8</charset>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{24} %msg%n%ex</pattern>
    </encoder>
  </appender>
  <!-- pekko-discovery has no release that matches the rest (pom.xml); the check names it at every start. -->
  <logger name="org.apache.pekko.util.ManifestInfo" level="ERROR"/>
  <!-- A port that cannot be had is told by the program, with the remedy. -->
  <logger name="org.apache.pekko.io.TcpListener" level="OFF"/>
  <!-- What sharding cannot do while journal or leases do not answer, twice a second: engine.survival says so once. -->
  <logger name="org.apache.pekko.cluster.sharding" additivity="false">
    <appender-ref ref="consequences"/>
  </logger>
  <logger name="org.apache.pekko.cluster.singleton" additivity="false">
    <appender-ref ref="consequences"/>
  </logger>
  <logger name="computer.autonet" level="${AUTONET_LOG:-WARN}" additivity="false">
    <appender-ref ref="ours"/>
  </logger>
  <root level="${AUTONET_LOG:-WARN}">
    <appender-ref ref="others"/>
  </root>
</configuration>
