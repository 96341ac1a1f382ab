package depot;

final class Shelf {
    int boxes;

    void add() {
        boxes++;
    }
}
