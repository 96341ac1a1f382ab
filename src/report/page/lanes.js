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
  // Of the names of the lanes, only the longest are measured: a history may have thousands of clients.
  const NAMES_MEASURED = 100
  const canvas = document.getElementById('lanes')
  const labels = document.getElementById('labels')
  const lanes = []
  const of = new Array(Run.places.length).fill(null)

  const isUsed = new Uint8Array(Run.places.length)
  for (let row = 0; row < Run.n; row++) isUsed[Run.place[row]] = 1
  for (const operation of Run.operations) isUsed[operation.place] = 1

  // Clients come before nodes if their answers conflict, and those of the conflict come first.
  const { told, blame } = Roster
  const kindOf = place => (Run.places[place] === 'world' ? 'world' : Nodes.of.has(place) ? 'node' : 'client')
  const order = Run.finding.conflict.length > 0 ? ['world', 'client', 'node'] : ['world', 'node', 'client']
  const rank = place => order.indexOf(kindOf(place))
  const inOrder = [...Run.places.keys()].filter(place => isUsed[place] || kindOf(place) === 'node')
    .sort((a, b) => rank(a) - rank(b) || blame(b) - blame(a) || Run.byName(a, b))
  const titleOf = place => (Run.places[place] !== 'world' ? Run.places[place] : Run.brokers === undefined ? 'faults' : 'cluster')
  const longest = inOrder.map(titleOf).sort((a, b) => b.length - a.length).slice(0, NAMES_MEASURED)
  const GUTTER = Math.ceil(Math.min(Math.max(34, ...longest.map(name => Labels.breadth(name, Labels.font(12, 600)))) + 16, 240))
  labels.style.width = `${GUTTER}px`

  /** @param {number} place */
  function laneOf(place) {
    const label = document.createElement('div')
    label.textContent = titleOf(place)
    label.className = blame(place) > 0 ? 'bad' : ''
    return { place, name: Run.places[place], kind: kindOf(place), label, top: 0, height: 0, middle: 0, band: 0 }
  }

  // Gives lanes to the clients of the window, and takes them from the others.
  function seat() {
    const { places, missing } = Roster.choose()
    document.getElementById('left').hidden = missing === 0
    document.getElementById('left').textContent = `Clients of this window without a lane: ${missing}. Zoom in, or select one of their events.`
    const clients = new Set(places)
    const wanted = inOrder.filter(place => clients.has(place) || kindOf(place) !== 'client')
    if (wanted.length === lanes.length && wanted.every((place, index) => lanes[index].place === place)) return
    const seated = wanted.map(place => of[place] ?? laneOf(place))
    for (const { place } of lanes.splice(0, lanes.length, ...seated)) of[place] = null
    for (const lane of lanes) of[lane.place] = lane
    labels.replaceChildren(...lanes.map(lane => lane.label))
    Density.forget()
  }

  // While the diagram is folded, it has only the operations of the story, and only their clients.
  const isOfStory = operation => Story.operations.includes(operation) || Story.stepAt.has(operation.end)
  const storyDepths = Run.places.map(() => [])
  for (const { place, depth } of Story.steps.length > 0 ? Run.operations.filter(isOfStory) : []) {
    if (!storyDepths[place].includes(depth)) storyDepths[place].push(depth)
  }

  // The upper edge of an operation's bar.
  function barTop(operation) {
    const lane = of[operation.place]
    if (!View.isFolded) return lane.top + 2 + Depths.stripOf(operation).top
    const level = storyDepths[operation.place].indexOf(operation.depth) - 1
    return level < 0 ? lane.middle - 6.5 : lane.top + 2 + level * Depths.FULL
  }

  // The height of an operation's bar, with the gap below it.
  const barPitch = operation => (View.isFolded ? Depths.FULL : Depths.stripOf(operation).height)

  let height = 0
  function arrange() {
    seat()
    Captions.arrange()
    Depths.arrange(lanes.map(lane => lane.place))
    let top = AXIS
    for (const lane of lanes) {
      const { place, kind } = lane
      const [own, below] = (View.isFolded ? FOLDED_SIZES : SIZES)[kind][told.has(place) ? 'told' : 'plain']
      const stacked = View.isFolded ? Math.max(storyDepths[place].length - 1, 0) * Depths.FULL : Depths.pixels(place)
      const bars = kind === 'client' ? stacked : 0
      const [over, under] = [-1, 1].map(way => (told.has(place) ? Captions.room(place, way) : 0))
      Object.assign(lane, { top, height: own + bars + over + under, middle: top + own + bars + over - below })
      lane.band = View.isFolded ? lane.middle - 9.5 : top
      lane.label.style.top = `${top}px`
      lane.label.style.height = `${lane.height}px`
      lane.label.style.paddingTop = `${View.isFolded && kind !== 'world' ? lane.middle - top - 9 : 2}px`
      top += lane.height
    }
    // If the diagram shrank away from the pointer, the wheel would scroll the page in the middle of a zoom.
    height = Math.max(top + 4, !View.isFolded && canvas.matches(':hover') ? height : 0)
  }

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

  // Scrolls the page to the lane of the selected event. In a lane that is higher than the screen, its bar counts.
  function reveal() {
    const [lane, operation] = [of[Run.place[View.row]], Bars.operationAt(View.row)]
    lane?.label.scrollIntoView({ block: 'nearest' })
    if (!lane || operation === undefined) return
    const y = canvas.getBoundingClientRect().top + barTop(operation)
    const covered = Math.max(document.getElementById('bar').getBoundingClientRect().bottom, 0)
    if (y < covered || y > innerHeight - Depths.FULL) scrollBy(0, y - innerHeight / 2)
  }

  const laneAt = pixel => lanes.find(lane => pixel >= lane.top && pixel < lane.top + lane.height) ?? null

  return {
    GUTTER, AXIS, canvas, lanes, of, height: () => height, arrange, isOfStory, barTop, barPitch, measure, colours, readColours, fit, roleColour,
    messageColour, scale, toX, fromX, laneAt, reveal,
  }
})()
