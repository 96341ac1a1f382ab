'use strict'
// The clients that have a lane: those that are active in the window. Of too many, the nearest to the selected event have one.

const Roster = (() => {
  // Browsers draw no canvas above a certain height.
  const CLIENTS_MAX = 100
  const isClient = Run.places.map((name, place) => name !== 'world' && !Nodes.of.has(place))
  const placesOf = (/** @type {number[]} */ indexes) => new Set(indexes.map(index => Run.operations[index].place))
  const conflicting = placesOf(Run.finding.conflict.map(([index]) => index))
  const accused = placesOf(Run.conflicts.flat())
  const told = new Set(Story.steps.map(step => step.place))

  // By place: the rows of its events. Also those at which its operations and messages begin, and how far those up to each of them reach.
  /** @type {{ rows: number[], begins: number[], reaches: number[] }[]} */
  const activity = Run.places.map(() => ({ rows: [], begins: [], reaches: [] }))
  const reachOf = Int32Array.from(Run.arrives, (arrival, row) => Math.max(arrival, row))
  for (const { begin, drawnTo } of Run.operations) if (begin >= 0) reachOf[begin] = drawnTo
  for (let row = 0; row < Run.n; row++) {
    const place = isClient[Run.peer[row]] ? Run.peer[row] : Run.place[row]
    if (!isClient[place]) continue
    const { rows, begins, reaches } = activity[place]
    rows.push(row)
    if (reaches[reaches.length - 1] >= reachOf[row]) continue
    begins.push(row)
    reaches.push(reachOf[row])
  }
  const clients = [...Run.places.keys()].filter(place => isClient[place] && (activity[place].rows.length > 0 || told.has(place)))
  /** @type {Set<number>} */
  let shown = new Set()

  /** @param {number} place @param {number} from @param {number} to */
  function isActive(place, from, to) {
    if (View.isFolded) return Story.places.has(place)
    const { begins, reaches } = activity[place]
    return told.has(place) || reaches[Run.lowerBound(begins, to) - 1] >= from
  }

  // A client with an event in the window comes before one that only waits. A client keeps its lane against its equals, so that a
  // click moves no lanes.
  /** @param {number} place @param {number} from @param {number} to */
  function claimOf(place, from, to) {
    const { rows } = activity[place]
    const next = Run.lowerBound(rows, View.row)
    const distance = Math.min((rows[next] ?? Infinity) - View.row, View.row - (rows[next - 1] ?? -Infinity))
    const hasEvent = rows[Run.lowerBound(rows, from)] < to
    const reasons = [place === Run.place[View.row], told.has(place), conflicting.has(place), hasEvent && accused.has(place), hasEvent, true]
    return { place, rank: 2 * reasons.indexOf(true) + Number(!shown.has(place)), distance }
  }

  // The clients with a lane in the present window, and the number of those that lack one.
  function choose() {
    const [from, to] = [View.rowAt(View.from), View.rowAt(View.to)]
    const active = clients.filter(place => isActive(place, from, to))
    const strongest = () => active.map(place => claimOf(place, from, to))
      .sort((one, other) => one.rank - other.rank || one.distance - other.distance).slice(0, CLIENTS_MAX).map(({ place }) => place)
    shown = new Set(active.length <= CLIENTS_MAX ? active : strongest())
    return { places: [...shown], missing: active.length - shown.size }
  }

  // 2 for a client of the conflict in the heading, 1 for one of a further conflict.
  /** @param {number} place */
  const blame = place => Number(conflicting.has(place)) + Number(accused.has(place))

  return { told, blame, choose }
})()
