'use strict'
// All texts of the diagram. They are gathered while it is drawn and written last, so that no text covers another.

const Labels = (() => {
  const FAMILY = getComputedStyle(document.body).fontFamily
  // The order in which labels get their room.
  const RANK = { number: 0, caption: 1, axis: 2, band: 3, operation: 4, change: 5, fault: 6, message: 7 }
  const STRIP = 32
  const WORDS_MAX = 100
  const pen = /** @type {CanvasRenderingContext2D} */ (document.createElement('canvas').getContext('2d'))
  let wanted = []
  // The boxes that are taken, by the horizontal strips of the canvas that they touch.
  let taken = new Map()

  const font = (size, weight = 400) => `${weight} ${size}px ${FAMILY}`

  function breadth(text, inFont) {
    pen.font = inFont
    return pen.measureText(text).width
  }

  // The length of the longest beginning of a text that fits together with `end`.
  function fittingLetters(text, end, inFont, room) {
    let [low, high] = [0, Math.min(text.length, Math.ceil(room))]
    while (low < high) {
      const middle = Math.ceil((low + high) / 2)
      if (breadth(text.slice(0, middle) + end, inFont) <= room) low = middle
      else high = middle - 1
    }
    return low
  }

  // As much of a text as fits, with an ellipsis in place of the rest.
  function cut(text, inFont, room) {
    if (breadth(text, inFont) <= room) return text
    const length = fittingLetters(text, '…', inFont, room)
    return length === 0 ? '' : `${text.slice(0, length).trimEnd()}…`
  }

  const longestWord = (text, inFont) => Math.max(...text.split(/\s+/, WORDS_MAX).map(word => breadth(word, inFont)))

  // A text in lines of this width. Only a word that is longer than a line is broken. The last line may end in an ellipsis.
  function wrapped(text, inFont, room, linesMax) {
    const lines = []
    let rest = text.replace(/\s+/g, ' ').trim()
    while (lines.length < linesMax - 1 && breadth(rest, inFont) > room) {
      const fitting = Math.max(fittingLetters(rest, '', inFont, room), 1)
      const space = rest.lastIndexOf(' ', fitting)
      lines.push(rest.slice(0, space > 0 ? space : fitting))
      rest = rest.slice(space > 0 ? space + 1 : fitting)
    }
    return [...lines, cut(rest, inFont, room)]
  }

  // A label has `rank`, `text` or `lines`, `colour` and `spots`; optionally `size`, `weight`, `back` (a colour behind it) and `disc` (the
  // colour of a circle behind it). It stands at the first of its spots where all of it is free, or is left out.
  // A spot has `x` and `y`. Its `side` and `rise` are the shares of the text that lie left of and above this point. `room` limits
  // its width, and `mayCut` allows an ellipsis. With `slides`, it moves to stay within the canvas.
  const add = label => wanted.push(label)

  function boxAt(label, spot, left, right) {
    const { room = Infinity, side = 0, rise = 0.5 } = spot
    const whole = label.lines ?? [label.text]
    const lines = spot.mayCut ? whole.map(line => cut(line, label.font, room)) : whole
    const width = Math.max(label.disc ? 20 : 0, ...lines.map(line => breadth(line, label.font)))
    const height = label.disc ? 20 : lines.length * label.line
    let x = spot.x - side * width
    if (spot.slides) x = Math.max(left + 3, Math.min(x, right - width - 3))
    const fits = width > 0 && width <= room && x >= left && x + width <= right
    return fits ? { x, y: spot.y - rise * height, width, height, lines, side, gap: label.disc ? 0 : 6 } : null
  }

  function strips({ y, height }) {
    const found = []
    for (let strip = Math.floor(y / STRIP); strip <= Math.floor((y + height) / STRIP); strip++) {
      if (!taken.has(strip)) taken.set(strip, [])
      found.push(taken.get(strip))
    }
    return found
  }

  const touches = (one, other) => one.x < other.x + other.width + one.gap && other.x < one.x + one.width + one.gap
    && one.y < other.y + other.height && other.y < one.y + one.height

  function paint(c, label, { x, y, width, height, lines, side }) {
    c.beginPath()
    if (label.disc) c.arc(x + width / 2, y + height / 2, 10, 0, 7)
    else c.roundRect(x - 2, y, width + 4, height, 3)
    c.fillStyle = label.disc ?? label.back ?? 'transparent'
    c.fill()
    c.font = label.font
    c.fillStyle = label.colour
    const top = y + (height - lines.length * label.line) / 2
    lines.forEach((line, index) => {
      const indent = (width - breadth(line, label.font)) * side
      c.fillText(line, x + indent, top + index * label.line + label.line / 2 + label.size * 0.36)
    })
  }

  // Writes the labels that find room between `left` and `right`, and forgets all of them.
  function write(c, left, right) {
    for (const label of wanted.sort((a, b) => a.rank - b.rank)) {
      label.size ??= 11
      Object.assign(label, { font: font(label.size, label.weight), line: label.size + 2 })
      for (const spot of label.spots) {
        const box = boxAt(label, spot, left, right)
        if (box === null || strips(box).some(strip => strip.some(other => touches(box, other)))) continue
        for (const strip of strips(box)) strip.push(box)
        paint(c, label, box)
        break
      }
    }
    wanted = []
    taken = new Map()
  }

  return { RANK, font, breadth, cut, longestWord, wrapped, add, write }
})()
