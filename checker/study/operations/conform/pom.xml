<!-- What the programs of this folder are compiled and run with: Kafka's broker, and whatever it needs. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>tidegauge</groupId>
  <artifactId>conform</artifactId>
  <version>1</version>
  <packaging>pom</packaging>
  <dependencies>
    <dependency>
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka_2.13</artifactId>
      <version>${kafka.version}</version>
    </dependency>
  </dependencies>
</project>
