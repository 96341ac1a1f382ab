'use strict'
// A scale that keeps the order of the events, and makes the bar of each operation as wide as its label.

const Stretch = (() => {
  // The units of the scale in a pixel. The address of the page keeps whole numbers.
  const PIXEL = 1000
  // Labels are not measured, because a history may have a million of them.
  const LETTER_PIXELS = 7
  const LABEL_PIXELS_MAX = 420
  // The distance to the row before, for a call or a return, and for any other event.
  const OPERATION_PIXELS = 8
  const EVENT_PIXELS = 0.5
  /** @type {Float64Array | null} */
  let places = null

  /** @param {{ text: number }} operation */
  const labelPixels = operation => Math.min(Run.texts[operation.text].length * LETTER_PIXELS + 16, LABEL_PIXELS_MAX)

  // The place of each row, and that of the end.
  function all() {
    if (places !== null) return places
    const ending = new Map(Run.operations.filter(({ invoke, end }) => invoke >= 0 && end >= 0).map(operation => [operation.end, operation]))
    places = new Float64Array(Run.n + 1)
    for (let row = 1; row <= Run.n; row++) {
      const gap = Run.kind[row] === Run.K.operation ? OPERATION_PIXELS : EVENT_PIXELS
      const operation = ending.get(row)
      const labelEnd = operation === undefined ? 0 : places[operation.invoke] + labelPixels(operation) * PIXEL
      places[row] = Math.max(places[row - 1] + gap * PIXEL, labelEnd)
    }
    return places
  }

  /** @param {number} row */
  const x = row => all()[Math.min(row, Run.n)]
  /** @param {number} value */
  const rowAt = value => Math.min(Run.lowerBound(all(), value), Run.n)

  return { PIXEL, labelPixels, x, rowAt }
})()
