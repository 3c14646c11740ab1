import { box, labelled, line, text } from '../../kit/drawing.ts'
import type { Canvas, Drawing, Mark } from '../../../sim/model/view/drawing.ts'
import { ownerOf } from '../proposals.ts'
import { isAsk, notesOf, slotOf } from '../state.ts'
import type { Gate, Self, Slot } from '../types.ts'
import type { PaxosWords } from '../words/en.ts'

/** The numbers of one flight in their order, and the promise as a line between them. */

/** So many numbers have room. */
const NUMBERS_SHOWN = 5

/** `gate`: what was proposed under it, as far as the node knows. `isOpen`: a letter with it waits for an answer. */
type Rung = { number: number; gate: Gate | null; isOpen: boolean }

/** Ascending. Where there are too many, the promise and those that wait come first, then the highest. */
function rungsOf({ inbox }: Self, { flight, promised, accepted }: Slot): Rung[] {
  const rungs = new Map<number, Rung>()
  const add = (number: number, gate: Gate | null, isOpen: boolean): void => {
    const known = rungs.get(number)
    rungs.set(number, { number, gate: gate ?? known?.gate ?? null, isOpen: isOpen || known?.isOpen === true })
  }
  if (promised > 0) add(promised, null, false)
  if (accepted !== null) add(accepted.number, accepted.gate, false)
  for (const { body, handled } of inbox)
    if (isAsk(body) && body.flight === flight) add(body.number, body.kind === 'accept' ? body.gate : null, !handled)
  const weight = ({ number, isOpen }: Rung): number => (number === promised ? 2 : isOpen ? 1 : 0)
  return [...rungs.values()]
    .toSorted((a, b) => weight(b) - weight(a) || b.number - a.number)
    .slice(0, NUMBERS_SHOWN)
    .toSorted((a, b) => a.number - b.number)
}

/** What an acceptor holds of a flight; undefined before it has heard of any. */
export function acceptorDrawing(
  self: Self,
  { width, height, isCompact }: Canvas,
  flight: number | undefined,
  words: PaxosWords,
): Drawing {
  const { drawing: say, screen, gates } = words
  const { broken } = notesOf(self, flight ?? 0)
  const slot = slotOf(self.disk, flight ?? 0)
  const headline = flight === undefined ? say.noFlight : say.numbers(flight)
  const caption = broken === null ? screen.onDisk(slot) : say.broken(broken.number, broken.promised)
  const rungs = rungsOf(self, slot)
  const step = width / (NUMBERS_SHOWN + 0.2)
  const edge = (at: number): number => (width - step * Math.max(1, rungs.length)) / 2 + step * at
  const [top, tall] = isCompact ? [70, 40] : [104, 64]
  const barX = edge(rungs.findIndex(({ number }) => number === slot.promised))
  const bar: Mark[] = [
    line(
      [
        [barX, top - 44],
        [barX, top + tall + 28],
      ],
      { color: 'own' },
    ),
    text([barX + 8, top - 37], say.yourPromise, { anchor: 'start', color: 'strong' }),
  ]
  return {
    summary: `${headline} ${rungs.map(({ number }) => `${number}. `).join('')}${caption}`,
    marks: [
      text([width / 2, 10], headline, { sizePx: isCompact ? 15 : 18, color: 'strong' }),
      ...(rungs.length === 0 ? [box([edge(0) + 10, top], step - 20, tall, 'unknown')] : []),
      ...(slot.promised === 0 ? [] : bar),
      ...rungs.flatMap(({ number, gate, isOpen }, at): Mark[] => [
        text([edge(at + 0.5), top - 13], isOpen ? say.asks(ownerOf(number)) : say.from(ownerOf(number)), {
          ...(isOpen ? { color: 'strong' } : {}),
        }),
        ...labelled(
          [edge(at) + 10, top],
          step - 20,
          tall,
          number === slot.promised ? 'own' : isOpen ? 'told' : 'empty',
          String(number),
          { sizePx: isCompact ? 22 : 28, mono: true },
        ),
        ...(gate === null ? [] : [text([edge(at + 0.5), top + tall + 15], gates[gate], { sizePx: 15 })]),
      ]),
      text([width / 2, height - (isCompact ? 9 : 30)], caption, { sizePx: isCompact ? 13 : 15 }),
    ],
  }
}
