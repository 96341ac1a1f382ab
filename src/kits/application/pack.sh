#!/bin/sh
# Writes the files of the Maven artifact into the folder `artifact`: sh pack.sh JDK CLASS_PATH VERSION
set -eu
name=artifact/kraftbed-application-$3
mkdir artifact
"$1/bin/javac" -J-XX:TieredStopAtLevel=1 -g -proc:none -encoding UTF-8 --release 17 -cp "$2" -d classes api/kraftbed/application/*.java
"$1/bin/jar" --create --date 2000-01-01T00:00:00Z --file "$name.jar" -C classes .
"$1/bin/jar" --create --date 2000-01-01T00:00:00Z --file "$name-sources.jar" -C api .
sed "s/KIT_VERSION/$3/" pom.xml >"$name.pom"
for file in "$name"*; do
    sha1sum <"$file" | cut -c 1-40 >"$file.sha1"
done
