import type { ComponentChildren } from 'preact'
import type { ClockMs, NodeId } from '#shared/sim/model/types.ts'
import { Icon } from '../../../components/icon.tsx'
import type { IconName } from '../../../components/icon.tsx'
import { RequestTicket } from '../../../components/slips.tsx'
import { ViewPanels } from '../../../components/view-panels.tsx'
import type { Desk } from '../../../model/student/desk.ts'
import type { Outcome } from '../../../model/student/known.ts'
import { texts } from '../../../texts/play.ts'
import { focusHot } from './focus-hot.ts'
import type { Game } from '../../../model/student/game.ts'
import { Glossed } from './glossed.tsx'
import type { Glossary } from './glossed.tsx'
import { Keys } from './keys.tsx'
import { formatClock } from '#shared/i18n/format.ts'

/** A reply gets no check mark, because the node cannot know whether it was correct. */
const marks: Record<Outcome['how'], IconName> = { replied: 'said', redirected: 'right', expired: 'cross' }
const logged = 4

/**
 * Lists pending client requests by earliest deadline, the node's state panels and the latest outcomes. Shows only the
 * state panels unless `hasClients`.
 */
export function Requests({
  game,
  desk,
  clockMs,
  peers,
  hasClients,
  glossary,
  children,
}: {
  game: Game
  desk: Desk
  clockMs: ClockMs
  peers: readonly NodeId[]
  hasClients: boolean
  glossary: Glossary
  /** Content for idle periods, such as a bet. */
  children: ComponentChildren
}) {
  const outcomes = game.student.outcomes.value.slice(0, logged)
  const { panels = [], incorrectReplies: untrue = [] } = desk.view
  if (!hasClients)
    return (
      <section class="side side-right" aria-label={texts.youKnow}>
        <h2 class="side-head">{texts.youKnow}</h2>
        <ViewPanels panels={panels} />
        {children}
      </section>
    )
  return (
    <section class="side side-right" aria-label={texts.requestsTitle}>
      <h2 class="side-head">
        {texts.requestsTitle}
        {desk.tickets.length > 0 && <span>{texts.wait(desk.tickets.length)}</span>}
      </h2>
      <div class="side-list">
        {desk.tickets.length === 0 && (
          <p class="side-empty">{game.student.crash.value === null ? texts.noClient : texts.clientsDown}</p>
        )}
        {desk.tickets.map(({ request, command, waitReason: hold, isEarly: early, hot, choices }) => (
          <RequestTicket
            key={request.n}
            command={command}
            hot={hot}
            hold={
              hot || early === true || choices.length === 0 ? (
                <Glossed text={hold} glossary={glossary} />
              ) : (
                texts.nextInLine
              )
            }
            secondsLeft={(request.deadlineAtMs - clockMs) / 1_000}
            secondsTotal={(request.deadlineAtMs - request.atMs) / 1_000}
            {...(choices.length === 0
              ? {}
              : {
                  onPick: () => {
                    game.hands.take('request', request.n)
                    focusHot('.ticket-hot')
                  },
                })}
          >
            {hot && <Keys game={game} choices={choices} hot={() => early !== true} peers={peers} />}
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
            {outcomes.map(one => (
              <li key={one.key}>
                <Icon name={marks[one.how]} sizePx={15} />
                <span>
                  {one.how === 'replied' ? (
                    untrue.includes(one.text) ? (
                      <del>{one.text}</del>
                    ) : (
                      one.text
                    )
                  ) : (
                    <>
                      <span class="mono">{one.command}</span> {one.text}
                    </>
                  )}
                </span>
                <time class="mono">{formatClock(one.clockMs, 'm:ss')}</time>
              </li>
            ))}
          </ul>
        </section>
      )}
    </section>
  )
}
