import type { ClockMs } from '#shared/sim/model/types.ts'
import { texts } from '../../texts/play.ts'
import type { ActionPanel } from './action-panel.ts'
import { capitalize, formatSecondsWithUnit } from '#shared/i18n/format.ts'

const SENTENCES_MAX = 2
const withFullStop = (text: string): string => (/[.?!]$/.test(text) ? text : `${text}.`)

/**
 * Returns up to two sentences about what needs attention now. `spoken` omits countdowns, which a screen reader would
 * repeat every second. `buttonIds` are the dock buttons to highlight.
 */
export function buildStatusLine(
  panel: ActionPanel,
  clockMs: ClockMs,
): { visible: string[]; spoken: string; buttonIds: string[] } {
  const ticket = panel.tickets.find(item => item.isActive && item.buttons.length > 0)
  const card = panel.cards.find(item => item.state === 'hot')
  const { countdown, prompt, suggestedAction, defaultTarget = null } = panel.view
  const parts: { visible: string; spoken: string; buttonIds: string[] }[] = []
  const add = (visible: string, spoken = visible, buttonIds: string[] = []): void => {
    parts.push({ visible: withFullStop(visible), spoken: withFullStop(spoken), buttonIds })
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
  const relatedButtons = panel.dock.filter(
    ({ action }) =>
      action.kind === suggestedAction && (defaultTarget === null || Object.values(action).includes(defaultTarget)),
  )
  if (prompt !== null)
    add(
      prompt,
      prompt,
      relatedButtons.map(({ id }) => id),
    )
  for (const { label, id } of panel.due) add(texts.due(label), texts.due(label), [id])
  if (parts.length === 0) {
    const leftMs = countdown === null ? 0 : countdown.dueMs - clockMs
    add(
      countdown === null || leftMs <= 0
        ? texts.nothingWaits
        : `${texts.nothingWaits} ${texts.ringRunsOut(countdown.label, formatSecondsWithUnit(leftMs, 'left'))}`,
      texts.nothingWaits,
    )
  }
  const includedParts = parts.slice(0, SENTENCES_MAX)
  return {
    visible: includedParts.map(part => part.visible),
    spoken: includedParts.map(part => part.spoken).join(' '),
    buttonIds: includedParts.flatMap(part => part.buttonIds),
  }
}
