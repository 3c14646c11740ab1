import type { ClockMs } from '#shared/sim/model/types.ts'
import { texts } from '../../texts/play.ts'
import type { Desk } from './desk.ts'
import { capitalize, formatSecondsWithUnit } from '#shared/i18n/format.ts'

const partsMax = 2
const ended = (text: string): string => (/[.?!]$/.test(text) ? text : `${text}.`)

/**
 * Returns up to two sentences about what needs attention now. `spoken` omits countdowns, which a screen reader would
 * repeat every second. `buttonIds` are the dock buttons to highlight.
 */
export function nowLine(desk: Desk, clockMs: ClockMs): { seen: string[]; spoken: string; verbs: string[] } {
  const ticket = desk.tickets.find(each => each.hot && each.choices.length > 0)
  const card = desk.cards.find(each => each.state === 'hot')
  const { countdown: ring, prompt: now, suggestedAction: nowAbout, defaultTarget: aim = null } = desk.view
  const parts: { seen: string; spoken: string; verbs: string[] }[] = []
  const add = (seen: string, spoken = seen, verbs: string[] = []): void => {
    parts.push({ seen: ended(seen), spoken: ended(spoken), verbs })
  }
  if (card !== undefined) add(card.description.text)
  if (ticket !== undefined)
    add(
      ticket.countdown ??
        capitalize(
          texts.runsOutIn(ticket.command, Math.max(0, Math.ceil((ticket.request.deadlineAtMs - clockMs) / 1_000))),
        ),
      texts.waitsSpoken(ticket.command),
    )
  // If B is selected on the stage, a sentence about C must not highlight "Suspect".
  const named = desk.dock.filter(
    ({ action }) => action.kind === nowAbout && (aim === null || Object.values(action).includes(aim)),
  )
  if (now !== null)
    add(
      now,
      now,
      named.map(({ id }) => id),
    )
  for (const { label, id } of desk.due) add(texts.due(label), texts.due(label), [id])
  if (parts.length === 0) {
    const leftMs = ring === null ? 0 : ring.dueMs - clockMs
    add(
      ring === null || leftMs <= 0
        ? texts.nothingWaits
        : `${texts.nothingWaits} ${texts.ringRunsOut(ring.label, formatSecondsWithUnit(leftMs, 'left'))}`,
      texts.nothingWaits,
    )
  }
  const shown = parts.slice(0, partsMax)
  return {
    seen: shown.map(part => part.seen),
    spoken: shown.map(part => part.spoken).join(' '),
    verbs: shown.flatMap(part => part.verbs),
  }
}
