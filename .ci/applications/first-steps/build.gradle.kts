// The Gradle lines of src-docs/start/add-the-starter.md, which build the same samples as the POM.
plugins {
    java
}

repositories {
    mavenLocal { content { includeGroup("io.camelredlock") } }
    mavenCentral()
}

dependencies {
    implementation(platform("io.camelredlock:camel-redlock-bom:0.16.0"))
    implementation("io.camelredlock:camel-redlock-starter")
    implementation("org.apache.camel.springboot:camel-spring-boot:4.22.3")
    testImplementation("io.camelredlock:redlock-testkit")
}

// An application has these already, as from Spring Initializr.
dependencies {
    implementation(platform("org.springframework.boot:spring-boot-dependencies:4.2.1"))
    implementation("org.springframework.boot:spring-boot-starter")
    testImplementation("org.springframework.boot:spring-boot-starter-test")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

// Spring Boot's plugin adds this option, with which "#id" finds its parameter.
tasks.compileJava { options.compilerArgs.add("-parameters") }

tasks.test {
    useJUnitPlatform()
    testLogging.events("passed", "failed")
}
