import { box, labelled, line, text } from '../../kit/drawing.ts'
import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Canvas, Drawing, Mark } from '../../../sim/model/view/drawing.ts'
import { PLACES, deskMsOf, twinOf, waiting } from '../state.ts'
import type { Charge, Self } from '../types.ts'
import type { OnceWords } from '../words/en.ts'

/** Line, desk and book, in the order that a letter takes. */

type Say = OnceWords['bank']

/** In px. `place`, `desk`: widths; an entry of the book is as wide as the desk. `row`: the height of the line. */
const SIZES = {
  wide: { place: 80, desk: 130, top: 34, row: 88, bookTop: 190, entry: 48, entries: 4, headPx: 18, keyPx: 15 },
  compact: { place: 56, desk: 110, top: 24, row: 62, bookTop: 126, entry: 36, entries: 3, headPx: 15, keyPx: 13 },
} as const
type Sizes = (typeof SIZES)[keyof typeof SIZES]
const GAP = 4

const entryText = ({ key, amount }: Charge): string => `${key} · ${amount}`

function lineMarks(self: Self, { place, top, row, headPx }: Sizes, say: Say): Mark[] {
  const places = Array.from({ length: PLACES }, (_, at): Mark[] => {
    const charge = self.memory.line[PLACES - at]
    const left = at * place
    const width = place - GAP
    if (charge === undefined) return labelled([left, top], width, row, 'empty', say.free)
    return [
      box([left, top], width, row, 'quiet'),
      { kind: 'packet', at: [left + width / 2, top + row * 0.36], message: 'charge' },
      text([left + width / 2, top + row * 0.79], charge.key, { mono: true, color: 'strong' }),
    ]
  })
  return [
    text([0, 10], say.line(waiting(self), PLACES), { anchor: 'start', sizePx: headPx, color: 'strong' }),
    ...places.flat(),
  ]
}

function deskMarks(self: Self, left: number, { place, desk, top, row, headPx, keyPx }: Sizes, say: Say): Mark[] {
  const [charge] = self.memory.line
  const middle = top + row / 2
  const deskMs = deskMsOf(self)
  const readMs = deskMs - Math.min(deskMs, Math.max(0, self.memory.readAtMs - self.clockMs))
  const bar = desk - 20
  const around = [
    text([left, 10], say.desk, { anchor: 'start', sizePx: headPx, color: 'strong' }),
    line(
      [
        [PLACES * place, middle],
        [left - GAP, middle],
      ],
      { arrow: true },
    ),
  ]
  if (charge === undefined)
    return [...around, ...labelled([left, top], desk, row, 'empty', say.deskTakes(formatSecondsWithUnit(deskMs)))]
  return [
    ...around,
    box([left, top], desk, row, 'empty'),
    text([left + desk / 2, top + row * 0.36], entryText(charge), { mono: true, color: 'strong', sizePx: keyPx }),
    box([left + 10, top + row * 0.68], bar, 8, 'quiet'),
    box([left + 10, top + row * 0.68], (bar * readMs) / deskMs, 8, 'own'),
  ]
}

/** The booking that the letter at the desk looks like lies right below it. The student compares the keys. */
function bookMarks(self: Self, left: number, twin: Charge | undefined, sizes: Sizes, say: Say): Mark[] {
  const { desk, top, row, bookTop, entry, entries, headPx, keyPx } = sizes
  const { book } = self.disk
  const latest = book.slice(-entries).toReversed()
  const shown = twin === undefined ? latest : [twin, ...latest.filter(one => one !== twin)].slice(0, entries)
  const x = left + desk / 2
  const thread = [
    line(
      [
        [x, top + row],
        [x, bookTop],
      ],
      { color: 'own' },
    ),
    text([x - 10, (top + row + bookTop) / 2], say.looksLike, { anchor: 'end', color: 'strong', sizePx: keyPx }),
  ]
  return [
    text([0, bookTop + 9], say.book, { anchor: 'start', sizePx: headPx, color: 'strong' }),
    text([0, bookTop + entry - 7], say.onDisk(book.length), { anchor: 'start' }),
    ...Array.from({ length: entries }, (_, at) => {
      const booking = shown[at]
      const corner = [left - at * (desk + 2 * GAP), bookTop] as const
      return booking === undefined
        ? [box(corner, desk, entry, 'empty')]
        : labelled(corner, desk, entry, booking === twin ? 'own' : 'told', entryText(booking), {
            mono: true,
            sizePx: keyPx,
          })
    }).flat(),
    ...(twin === undefined ? [] : thread),
  ]
}

export function bankDrawing(self: Self, { width, isCompact }: Canvas, say: Say): Drawing {
  const sizes = SIZES[isCompact ? 'compact' : 'wide']
  const left = width - sizes.desk
  const [atDesk] = self.memory.line
  const twin = atDesk === undefined ? undefined : twinOf(self, atDesk)
  return {
    summary: `${say.line(waiting(self), PLACES)}. ${say.summary(atDesk?.key ?? null, twin?.key ?? null)}`,
    marks: [
      ...lineMarks(self, sizes, say),
      ...deskMarks(self, left, sizes, say),
      ...bookMarks(self, left, twin, sizes, say),
    ],
  }
}
