import type { ComponentChildren } from 'preact'
import type { ClockMs, NodeId } from '#shared/sim/model/types.ts'
import { Icon } from '../../../components/icon.tsx'
import type { IconName } from '../../../components/icon.tsx'
import { RequestTicket } from '../../../components/inbox-cards.tsx'
import { ViewPanels } from '../../../components/view-panels.tsx'
import type { ActionPanel } from '../../../model/student/action-panel.ts'
import type { RequestOutcome } from '../../../model/student/student-types.ts'
import { texts } from '../../../texts/play.ts'
import { focusFirstButton } from './focus.ts'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { GlossaryText } from './glossary-text.tsx'
import type { Glossary } from './glossary-text.tsx'
import { ActionButtons } from './action-buttons.tsx'
import { formatClock } from '#shared/i18n/format.ts'

/** A reply gets no check mark, because the node cannot know whether it was correct. */
const OUTCOME_ICONS: Record<RequestOutcome['kind'], IconName> = {
  replied: 'said',
  redirected: 'right',
  expired: 'cross',
}
const OUTCOMES_MAX = 4

/**
 * Lists pending client requests by earliest deadline, the node's state panels and the latest outcomes. Shows only the
 * state panels unless `hasClients`.
 */
export function RequestsPanel({
  game,
  controls,
  clockMs,
  peers,
  hasClients,
  glossary,
  children,
}: {
  game: StudentSession
  controls: ActionPanel
  clockMs: ClockMs
  peers: readonly NodeId[]
  hasClients: boolean
  glossary: Glossary
  /** Content for idle periods, such as a bet. */
  children: ComponentChildren
}) {
  const outcomes = game.student.outcomes.value.slice(0, OUTCOMES_MAX)
  const { panels = [], incorrectReplies = [] } = controls.view
  if (!hasClients)
    return (
      <section class="side side-right" aria-label={texts.youKnow}>
        <h2 class="side-head">{texts.youKnow}</h2>
        <ViewPanels panels={panels} />
        {children}
      </section>
    )
  // Without a button inside, the list itself must take the focus so that the keyboard can scroll it.
  const needsTabStop = controls.tickets.length > 1 && controls.tickets.every(({ buttons }) => buttons.length === 0)
  return (
    <section class="side side-right" aria-label={texts.requestsTitle}>
      <h2 class="side-head">
        {texts.requestsTitle}
        {controls.tickets.length > 0 && <span>{texts.wait(controls.tickets.length)}</span>}
      </h2>
      <div
        class="side-list"
        {...(needsTabStop ? { tabIndex: 0, role: 'group', 'aria-label': texts.requestsTitle } : {})}
      >
        {controls.tickets.length === 0 && (
          <p class="side-empty">{game.student.crash.value === null ? texts.noClient : texts.clientsDown}</p>
        )}
        {controls.tickets.map(({ request, command, waitReason, isEarly, isActive, buttons }) => (
          <RequestTicket
            key={request.n}
            command={command}
            isActive={isActive}
            localState={
              isActive || isEarly === true || buttons.length === 0 ? (
                <GlossaryText text={waitReason} glossary={glossary} />
              ) : (
                texts.nextInQueue
              )
            }
            secondsLeft={(request.deadlineAtMs - clockMs) / 1_000}
            secondsTotal={(request.deadlineAtMs - request.atMs) / 1_000}
            {...(buttons.length === 0
              ? {}
              : {
                  onPick: () => {
                    game.controller.select('request', request.n)
                    focusFirstButton('.ticket-hot')
                  },
                })}
          >
            {isActive && (
              <ActionButtons game={game} choices={buttons} isHighlighted={() => isEarly !== true} peers={peers} />
            )}
          </RequestTicket>
        ))}
        {children}
      </div>
      <div class="view-panels">
        <ViewPanels panels={panels} />
      </div>
      {outcomes.length > 0 && (
        <section class="answers">
          <h3 class="side-head">
            {texts.lastAnswers}
            <span>{texts.byOwnClock}</span>
          </h3>
          <ul>
            {outcomes.map(outcome => (
              <li key={outcome.key}>
                <Icon name={OUTCOME_ICONS[outcome.kind]} sizePx={15} />
                <span>
                  {outcome.kind === 'replied' ? (
                    incorrectReplies.includes(outcome.text) ? (
                      <del>{outcome.text}</del>
                    ) : (
                      outcome.text
                    )
                  ) : (
                    <>
                      <span class="mono">{outcome.command}</span> {outcome.text}
                    </>
                  )}
                </span>
                <time class="mono">{formatClock(outcome.clockMs, 'm:ss')}</time>
              </li>
            ))}
          </ul>
        </section>
      )}
    </section>
  )
}
