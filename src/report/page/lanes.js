'use strict'
// The lanes: one for the faults, one for each node, and one for each client that is active in the window. Also the colours.

const Lanes = (() => {
  const AXIS = 22
  // The height of a lane and the distance of its line from the bottom. A lane with steps of the story also has room for its
  // captions. The states of an order stand below the line.
  const SIZES = {
    world: { plain: [34, 17], told: [58, 14] },
    client: { plain: Run.order.length + Run.stops.length > 0 ? [30, 22] : [14, 6], told: [30, 15] },
    node: { plain: [70, 26], told: [50, 16] },
  }
  // In a folded diagram, the band of a node and the first operation of a client lie on the line.
  const ON_LINE = { plain: [40, 20], told: [36, 18] }
  const FOLDED_SIZES = { world: SIZES.world, client: ON_LINE, node: ON_LINE }
  // Browsers draw no canvas above a certain height.
  const CLIENTS_MAX = 100
  // Operations of one client that are under way at once stand above each other, so many at most.
  const DEPTH_MAX = 4
  const BAR = 14
  const canvas = document.getElementById('lanes')
  const labels = document.getElementById('labels')
  const lanes = []
  const of = new Array(Run.places.length).fill(null)

  const isUsed = new Uint8Array(Run.places.length)
  for (let row = 0; row < Run.n; row++) isUsed[Run.place[row]] = 1
  for (const operation of Run.operations) isUsed[operation.place] = 1

  // A client's next call may have the time of its last return, and then stand before it among the rows.
  const isFree = (end, begin) => end <= begin || (Run.isRecorded && Run.exact[end] === Run.exact[begin])

  // An operation stands at the first free depth of its lane. If all are taken, it covers the one that ends first. (A
  // history may list operations in another order than that of their calls.)
  for (const operation of Run.operations) operation.begin = operation.invoke < 0 ? operation.end : operation.invoke
  const depths = new Array(Run.places.length).fill(0)
  const ends = Run.places.map(() => [])
  const tails = Run.places.map(() => [])
  for (const operation of [...Run.operations].sort((a, b) => a.begin - b.begin)) {
    const taken = ends[operation.place]
    const { begin } = operation
    let depth = taken.findIndex(end => isFree(end, begin))
    if (depth < 0) depth = taken.length < DEPTH_MAX ? taken.length : taken.indexOf(Math.min(...taken))
    // An operation is drawn until the next one at its depth begins.
    const before = tails[operation.place][depth]
    if (before !== undefined) Object.assign(before, { drawnTo: Math.min(before.drawnTo, begin), next: operation })
    operation.previous = before
    operation.drawnTo = operation.end < 0 ? Run.n : operation.end
    tails[operation.place][depth] = operation
    taken[depth] = operation.drawnTo
    operation.depth = depth
    depths[operation.place] = taken.length
  }

  // How many rows each client is away from the conflict, or else from the beginning of an order or the end of a run.
  const conflict = Run.finding.conflict.map(([index]) => Run.operations[index])
  const focus = conflict.length > 0 ? Math.max(...conflict.map(operation => operation.end)) : Run.order.length > 0 ? 0 : Run.n
  const distance = new Array(Run.places.length).fill(Run.n)
  for (const { place, begin } of Run.operations) distance[place] = Math.min(distance[place], Math.abs(focus - begin) + 1)
  const accused = new Set(Run.conflicts.flat().map(index => Run.operations[index].place))
  for (const place of accused) distance[place] = Math.min(distance[place], 1)
  for (const { place } of conflict) distance[place] = 0

  // Clients come before nodes if their answers conflict, and those of the conflict come first. Of too many clients, only the nearest
  // have a lane.
  const kindOf = place => (Run.places[place] === 'world' ? 'world' : Nodes.of.has(place) ? 'node' : 'client')
  const order = conflict.length > 0 ? ['world', 'client', 'node'] : ['world', 'node', 'client']
  const rank = place => order.indexOf(kindOf(place))
  const blame = place => (distance[place] === 0 ? 2 : Number(accused.has(place)))
  const inOrder = [...Run.places.keys()].sort((a, b) => rank(a) - rank(b) || blame(b) - blame(a) || Run.byName(a, b))
  const told = new Set(Story.steps.map(step => step.place))
  for (const place of told) distance[place] = 0
  const clients = inOrder.filter(place => isUsed[place] && kindOf(place) === 'client')
  const left = new Set(clients.sort((a, b) => distance[a] - distance[b]).slice(CLIENTS_MAX).filter(place => !told.has(place)))
  for (const place of inOrder) {
    const [name, kind] = [Run.places[place], kindOf(place)]
    if ((!isUsed[place] && kind !== 'node') || left.has(place)) continue
    const label = document.createElement('div')
    label.textContent = name !== 'world' ? name : Run.brokers === undefined ? 'faults' : 'cluster'
    label.className = accused.has(place) ? 'bad' : ''
    labels.append(label)
    lanes.push({ place, name, kind, label, top: 0, height: 0, middle: 0, band: 0 })
  }
  const names = lanes.map(lane => Labels.breadth(lane.label.textContent, Labels.font(12, 600)))
  const GUTTER = Math.ceil(Math.min(Math.max(34, ...names) + 16, 240))
  labels.style.width = `${GUTTER}px`

  // While the diagram is folded, it has only the operations of the story, and only their clients.
  const isOfStory = operation => Story.operations.includes(operation) || Story.stepAt.has(operation.end)
  const storyDepths = Run.places.map(() => [])
  for (const { place, depth } of Story.steps.length > 0 ? Run.operations.filter(isOfStory) : []) {
    if (!storyDepths[place].includes(depth)) storyDepths[place].push(depth)
  }

  // The upper edge of an operation's bar.
  function barTop({ place, depth }) {
    const level = View.isFolded ? storyDepths[place].indexOf(depth) - 1 : depth
    return level < 0 ? of[place].middle - 6.5 : of[place].top + 2 + level * BAR
  }

  // By place: the rows at which its operations and messages begin, and how far those up to each of them reach.
  const activity = Run.places.map(() => ({ begins: [], reaches: [] }))
  const reachOf = Int32Array.from(Run.arrives, (arrival, row) => Math.max(arrival, row))
  for (const { begin, drawnTo } of Run.operations) if (begin >= 0) reachOf[begin] = drawnTo
  const isClient = Run.places.map((_, place) => kindOf(place) === 'client')
  for (let row = 0; row < Run.n; row++) {
    const place = isClient[Run.peer[row]] ? Run.peer[row] : Run.place[row]
    if (!isClient[place]) continue
    const { begins, reaches } = activity[place]
    if (reaches.at(-1) >= reachOf[row]) continue
    begins.push(row)
    reaches.push(reachOf[row])
  }

  function isInView(place) {
    if (View.isFolded) return Story.places.has(place)
    const { begins, reaches } = activity[place]
    return told.has(place) || reaches[Run.lowerBound(begins, View.rowAt(View.to)) - 1] >= View.rowAt(View.from)
  }

  let height = 0
  function arrange() {
    Captions.arrange()
    let top = AXIS
    for (const lane of lanes) {
      const { place, kind } = lane
      const isAway = kind === 'client' && !isInView(place)
      const [own, below] = (View.isFolded ? FOLDED_SIZES : SIZES)[kind][told.has(place) ? 'told' : 'plain']
      const levels = View.isFolded ? Math.max(storyDepths[place].length - 1, 0) : Math.max(depths[place], 1)
      const bars = kind === 'client' ? levels * BAR : 0
      const [over, under] = [-1, 1].map(way => (told.has(place) ? Captions.room(place, way) : 0))
      Object.assign(lane, { top, height: isAway ? 0 : own + bars + over + under, middle: top + own + bars + over - below })
      lane.band = View.isFolded ? lane.middle - 9.5 : top
      of[place] = isAway ? null : lane
      lane.label.hidden = isAway
      lane.label.style.top = `${top}px`
      lane.label.style.height = `${lane.height}px`
      lane.label.style.paddingTop = `${View.isFolded && kind !== 'world' ? lane.middle - top - 9 : 2}px`
      top += lane.height
    }
    // If the diagram shrank away from the pointer, the wheel would scroll the page in the middle of a zoom.
    height = Math.max(top + 4, !View.isFolded && canvas.matches(':hover') ? height : 0)
  }
  document.getElementById('left').hidden = left.size === 0
  document.getElementById('left').textContent = `Clients without a lane: ${left.size}. The list of events includes them.`

  const colours = {}
  function readColours() {
    const style = getComputedStyle(document.documentElement)
    for (const name of ['ground', 'raised', 'line', 'text', 'dim', 'accent', 'bad', 'badground', 'leader', 'candidate', 'follower',
      'unattached', 'down', 'resigned', 'vote', 'fetch', 'epoch', 'client', 'other', 'note', 'disk', 'fault', 'select', 'hw', 'end', 'unsure']) {
      colours[name] = style.getPropertyValue(`--${name}`).trim()
    }
  }
  readColours()

  // Sets a canvas to the size at which it is shown, in the screen's own pixels.
  function fit(canvas, cssHeight) {
    const ratio = window.devicePixelRatio || 1
    const width = Math.max(canvas.clientWidth, 200)
    if (canvas.width !== Math.round(width * ratio) || canvas.height !== Math.round(cssHeight * ratio)) {
      canvas.width = Math.round(width * ratio)
      canvas.height = Math.round(cssHeight * ratio)
      canvas.style.height = `${cssHeight}px`
    }
    const context = canvas.getContext('2d')
    context.setTransform(ratio, 0, 0, ratio, 0, 0)
    return { context, width }
  }

  const roleColour = role => {
    const name = Run.roles[role]
    return colours[name === 'prospective' ? 'candidate' : name === 'ready' ? 'follower' : name] ?? colours.unattached
  }

  // The subject of a message decides its colour.
  const COLOURS = { [Run.S.preVote]: 'vote', [Run.S.vote]: 'vote', [Run.S.replication]: 'fetch', [Run.S.epoch]: 'epoch' }
  function messageColour(row) {
    const found = COLOURS[Run.subkind[row]]
    if (found !== undefined) return colours[found]
    const isClients = !Nodes.of.has(Run.place[row]) || (Run.peer[row] >= 0 && !Nodes.of.has(Run.peer[row]))
    return colours[isClients ? 'client' : 'other']
  }

  // To ask an element for its width makes the browser lay the page out, so it is asked only when that may have changed.
  let width = canvas.clientWidth
  function measure() {
    width = canvas.clientWidth
  }
  const scale = () => Math.max(width - GUTTER - 8, 1) / (View.to - View.from)
  const toX = value => GUTTER + (value - View.from) * scale()
  const fromX = pixel => View.from + (pixel - GUTTER) / scale()
  const reveal = () => of[Run.place[View.row]]?.label.scrollIntoView({ block: 'nearest' })
  const laneAt = pixel => lanes.find(lane => pixel >= lane.top && pixel < lane.top + lane.height) ?? null

  return {
    GUTTER, AXIS, canvas, lanes, of, height: () => height, arrange, isOfStory, barTop, measure, colours, readColours, fit, roleColour,
    messageColour, scale, toX, fromX, laneAt, isFree, reveal,
  }
})()
