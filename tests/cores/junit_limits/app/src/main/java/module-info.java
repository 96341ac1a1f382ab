module limits {
    requires java.se;
    requires jdk.httpserver;

    uses limits.Unit;
    provides limits.Unit with limits.Unit.Meter, limits.Unit.Seconds;
}
