'use strict'
// Operations of one client that are under way at once stand above each other, so that no bar covers another.
//
// Each operation has a depth in its lane. The first few depths always have their room. A further one has room only while the window
// has one of its operations, and is thin if its bar is too short for a label or if there are very many.

const Depths = (() => {
  /** @typedef {{ operations: any[], ends: number[] }} Level The operations of one depth, and the rows to which they are drawn. */
  /** @typedef {{ top: number, height: number }} Strip The room of one depth, from the top of the first bar of its lane. */
  const [FULL, THIN] = [14, 4]
  const ALWAYS = 4
  // The pixels that the further depths of all lanes share. Browsers draw no canvas above a certain height.
  const FURTHER_PIXELS = 700
  const LABELLED_PIXELS = 100
  const ACCUSED_MAX = 12

  // A client's next call may have the time of its last return, and then stand before it among the rows.
  /** @param {number} end @param {number} begin */
  const isFree = (end, begin) => end <= begin || (Run.isRecorded && Run.exact[end] === Run.exact[begin])

  /** @type {Level[][]} By place. */
  const levels = Run.places.map(() => [])
  /** @type {number[][]} By place: the depths whose last operation has an end. */
  const reusable = Run.places.map(() => [])

  // Puts an operation at the first free depth of its lane.
  /** @param {any} operation */
  function stack(operation) {
    const [own, depths] = [levels[operation.place], reusable[operation.place]]
    let depth = depths.find(depth => isFree(own[depth].ends[own[depth].ends.length - 1], operation.begin))
    if (depth === undefined) {
      depth = own.push({ operations: [], ends: [] }) - 1
      depths.push(depth)
    }
    const { operations, ends } = own[depth]
    const previous = operations.at(-1)
    if (previous !== undefined) Object.assign(previous, { drawnTo: Math.min(previous.drawnTo, operation.begin), next: operation })
    Object.assign(operation, { depth, previous, drawnTo: operation.end < 0 ? Run.n : operation.end })
    operations.push(operation)
    ends.push(operation.drawnTo)
    if (operation.end < 0) depths.splice(depths.indexOf(depth), 1)
  }

  // A history may list operations in another order than that of their calls.
  for (const operation of Run.operations) operation.begin = operation.invoke < 0 ? operation.end : operation.invoke
  for (const operation of [...Run.operations].sort((a, b) => a.begin - b.begin)) stack(operation)

  /** @type {Map<number, Map<number, Strip>>} The further depths in the window, by place and depth. */
  let strips = new Map()
  /** @type {Map<number, number>} Their pixels, by place. */
  let furtherPixels = new Map()

  // The further depths of a lane that the window has, each with the height that it would like.
  /** @param {number} place @param {any[]} featured */
  function wishesOf(place, featured) {
    const [from, to] = [View.rowAt(View.from), View.rowAt(View.to)]
    const x = (/** @type {number} */ row) => (row >= Run.n ? View.to : View.x(row))
    return levels[place].flatMap(({ operations, ends }, depth) => {
      const first = depth < ALWAYS ? undefined : operations[Run.lowerBound(ends, from)]
      if (first === undefined || first.begin >= to) return []
      const isFeatured = featured.some(operation => operation.place === place && operation.depth === depth)
      const isLong = (x(first.drawnTo) - x(first.begin)) * Lanes.scale() >= LABELLED_PIXELS
      return [{ place, depth, isFeatured, height: isFeatured || isLong ? FULL : THIN }]
    })
  }

  // Shares out the room among the lanes of these places. The selected operation and those of its conflict keep their full height.
  /** @param {number[]} places */
  function arrange(places) {
    const selected = Bars.operationAt(View.row)
    const conflict = Run.conflicts.find(indexes => indexes.includes(selected?.index)) ?? Run.conflicts[0] ?? []
    const featured = [...conflict.slice(-ACCUSED_MAX).map(index => Run.operations[index]), ...(selected === undefined ? [] : [selected])]
    const wishes = places.filter(place => levels[place].length > ALWAYS).flatMap(place => wishesOf(place, featured))
    const share = Math.min(1, FURTHER_PIXELS / wishes.reduce((sum, { height }) => sum + height, 0))
    strips = new Map(places.map(place => [place, new Map()]))
    furtherPixels = new Map()
    for (const { place, depth, isFeatured, height: wished } of wishes) {
      const [above, height] = [furtherPixels.get(place) ?? 0, isFeatured ? FULL : wished * share]
      strips.get(place)?.set(depth, { top: ALWAYS * FULL + above, height })
      furtherPixels.set(place, above + height)
    }
  }

  // The height of all bars of a lane.
  /** @param {number} place */
  const pixels = place => Math.min(Math.max(levels[place].length, 1), ALWAYS) * FULL + Math.ceil(furtherPixels.get(place) ?? 0)

  /** @param {{ place: number, depth: number }} operation @returns {Strip} */
  const stripOf = ({ place, depth }) => strips.get(place)?.get(depth) ?? { top: Math.min(depth, ALWAYS - 1) * FULL, height: FULL }

  return { FULL, isFree, arrange, pixels, stripOf }
})()
