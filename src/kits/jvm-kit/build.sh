#!/bin/sh
# Makes a core of a server and its adapter, as the script FOLDER/core:
#
#   sh build.sh --main CLASS --class-path PATH --output FOLDER [--packages NAME,NAME] [--writable FOLDER:FOLDER]
#
# It first builds the kit from this machine's JDK 25, unless the cache has that build. `sh build.sh jdk` only prints the
# folder of that JDK, and `sh build.sh kit` builds the kit and prints its folder. `sh build.sh artifact` builds the
# Maven artifact, and prints its version and the folder of its files.
set -eu
# Options that are meant for other JVMs may conflict with those below.
unset JAVA_TOOL_OPTIONS _JAVA_OPTIONS JDK_JAVA_OPTIONS JDK_JAVAC_OPTIONS
sources=$(cd "$(dirname "$0")" && pwd -P)

version_of() {
    [ -x "$1/bin/javac" ] && sed -n 's/^JAVA_VERSION="\(.*\)"/\1/p' "$1/release" 2>/dev/null
}

# The kit changes private methods of the JDK, so no other version will do.
find_jdk() {
    on_path=$(dirname "$(dirname "$(readlink -f "$(command -v javac || echo /)")")")
    if [ -n "${KRAFTBED_JDK:-}" ]; then
        set -- "$KRAFTBED_JDK"
    else
        set -- "${JAVA_HOME:-}" "$on_path" /usr/lib/jvm/* "${HOME:-}"/.sdkman/candidates/java/* "${HOME:-}"/.jdks/*
    fi
    found=
    for jdk; do
        case $(version_of "$jdk" || true) in
            25 | 25.*) (cd "$jdk" && pwd -P) && return ;;
            ?*) found=${found:-"JDK $(version_of "$jdk") in $jdk"} ;;
        esac
    done
    echo "the JVM kit needs JDK 25, and found ${found:-no JDK${KRAFTBED_JDK:+ in $KRAFTBED_JDK}}; install one, and name its folder in KRAFTBED_JDK" >&2
    return 2
}

# These programs end before the optimizing compiler pays off. The JVM's warnings would go to the standard output.
quick_java() {
    "$jdk/bin/java" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xms512m -Xmn64m -Xmx2g -XX:+UseTransparentHugePages \
        -XX:-UsePerfData -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -Xlog:disable "$@"
}

java_tool() {
    folder=$1
    shift
    quick_java -cp "$folder/classes" kraftbed.build.Build "$folder" "$@"
}

compile() {
    (cd "$sources" && quick_java tools/kraftbed/build/Compilations.java "$@")
}

# The names have no spaces, so callers let the shell split them.
sources_in() {
    (cd "$sources" && find "$@" -name '*.java')
}

build_kit() {
    # shellcheck disable=SC2046
    compile -d "$new/runtime" --patch-module java.base=runtime -XDstringConcat=inline $(sources_in runtime) --then \
        -d "$new/classes" --patch-module "java.base=$new/runtime" @exports.args $(sources_in api host protocol tools)
    java_tool "$new"
    cp "$sources/java.args" "$sources/exports.args" "$new"
}

pack() {
    "$jdk/bin/jar" -J-XX:TieredStopAtLevel=1 --create --date 2000-01-01T00:00:00Z --file "$@"
}

build_artifact() {
    name=$new/kraftbed-kit-$version
    # shellcheck disable=SC2046
    compile -d "$new/classes" --release 17 $(sources_in api artifact)
    cd "$sources"
    pack "$new/classes/kraftbed/kit/build/sources.zip" api artifact host protocol runtime tools build.sh java.args exports.args
    pack "$name.jar" -C "$new/classes" .
    pack "$name-sources.jar" -C api kraftbed -C artifact kraftbed/kit/build
    "$jdk/bin/javadoc" -J-XX:TieredStopAtLevel=1 -quiet -notimestamp --no-fonts -Xdoclint:none -encoding UTF-8 \
        -d "$new/javadoc" -sourcepath api:artifact -subpackages kraftbed >&2
    pack "$name-javadoc.jar" -C "$new/javadoc" .
    sed "s/KIT_VERSION/$version/" artifact/pom.xml >"$name.pom"
    rm -r "$new/classes" "$new/javadoc"
    for file in "$name"*; do
        sha1sum <"$file" | cut -c 1-40 >"$file.sha1"
    done
}

# Sets `built` to the cache's folder of this name, which this function fills once. Two builds may run at once, so each
# has a folder of its own until it is complete.
cached() {
    cache=${KRAFTBED_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/kraftbed}
    mkdir -p -m 700 "$cache"
    built=$(cd "$cache" && pwd -P)/$1
    [ ! -d "$built" ] || return 0
    # kraftbed asks in this way first, so that it can announce the build.
    [ -z "${KRAFTBED_ONLY_CACHED:-}" ] || exit 3
    new=$(mktemp -d "$built.building-XXXXXX")
    trap 'rm -rf "$new"' EXIT
    "$2"
    mv -T "$new" "$built" 2>/dev/null || [ -d "$built" ]
}

jdk=$(find_jdk)
version=1-$(cd "$sources" && { cat build.sh java.args exports.args; find . -name '*.java' | LC_ALL=C sort | xargs cat; } | sha256sum | cut -c 1-12)
kit=jvm-kit-$({ echo "$jdk $version"; cat "$jdk/release"; } | sha256sum | cut -c 1-12)
case ${1:-} in
    jdk) echo "$jdk" ;;
    kit)
        cached "$kit" build_kit
        echo "$built"
        ;;
    artifact)
        cached "kraftbed-kit-$version" build_artifact
        printf '%s\n' "$version" "$built"
        ;;
    '') echo "expected --main CLASS --class-path PATH --output FOLDER" >&2 && exit 2 ;;
    *)
        cached "$kit" build_kit
        java_tool "$built" "$@"
        ;;
esac
