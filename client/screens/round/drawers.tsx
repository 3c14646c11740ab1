// The drawers that open over the board: the node's messages and complaints, and the mission's rules.

import type { ComponentChildren } from 'preact'
import { useRef } from 'preact/hooks'
import { formatClock } from '#shared/i18n/format.ts'
import { resolveText, ruleCardAtLevel } from '#shared/describe/resolve-text.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { TermConceptCardLinks } from '../../components/cards/card-links.tsx'
import { Icon } from '../../components/icon.tsx'
import type { IconName } from '../../components/icon.tsx'
import { InboxCard } from '../../components/inbox-cards.tsx'
import { withPlayerNames } from '../../model/student/player-names.ts'
import type { PlayerNames } from '../../model/student/player-names.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import type { SeatState } from '../../model/student/student-round.ts'
import { useTemporaryFocus } from '../../components/hooks/use-temporary-focus.ts'
import { texts } from '#text/play'
import { packetAppearance } from '../../model/packet-appearance.ts'
import { GlossaryText } from './glossary-text.tsx'
import { briefingOf } from '../../components/mission-stage/stage-briefing.tsx'
import { ErrorBoundary } from '../../components/error-boundary.tsx'

export interface DrawerSpec {
  id: string
  icon: IconName
  title: string
  content: ComponentChildren
}

/** Covers the board, but not the card. It takes the keyboard focus, and returns it when it closes. */
export function Drawer({ drawer: { id, title, content }, onClose }: { drawer: DrawerSpec; onClose: () => void }) {
  const body = useRef<HTMLDivElement>(null)
  useTemporaryFocus(() => body.current?.focus({ preventScroll: true }))
  return (
    <aside class={`drawer drawer-${id}`} aria-label={title}>
      <header>
        <h2>{title}</h2>
        <button type="button" class="play-tool" aria-label={texts.rulesClose} onClick={onClose}>
          <Icon name="cross" />
        </button>
      </header>
      <div class="drawer-body" ref={body} tabIndex={0} role="group" aria-label={title}>
        <ErrorBoundary>{content}</ErrorBoundary>
      </div>
    </aside>
  )
}

/** Lists the latest complaints about the node, newest first. They outlast a crash, as the tally does. */
export function ComplaintList({ game, seat, names }: { game: StudentSession; seat: SeatState; names: PlayerNames }) {
  const { complaints } = game.student.round.tally.value
  if (complaints === undefined) return null
  return (
    <section class="complaint-list">
      <h3>{texts.complaints}</h3>
      <ul class="last-answers">
        {complaints.recent.map(({ complaint, atMs }, index) => (
          <li key={complaints.count - index}>
            <time>{texts.ago({ ms: seat.self.clockMs - atMs })}</time>
            <q>{withPlayerNames(names, seat.self.id, () => seat.mission.view.describeComplaint(complaint))}</q>
          </li>
        ))}
      </ul>
    </section>
  )
}

/** Lists the messages that the node has received and its latest answers to clients, newest first. */
export function MessageList({ game: { student }, seat: { mission, self } }: { game: StudentSession; seat: SeatState }) {
  if (student.round.crash.value !== null) return <p>{texts.inboxDown}</p>
  const outcomes = student.round.outcomes.value
  return (
    <div class="drawer-columns">
      <section>
        <h3>{texts.inboxTitle}</h3>
        {self.inbox.length === 0 && <p>{texts.inboxEmpty}</p>}
        {self.inbox.toReversed().map(message => {
          const spec = mission.protocol.messages[message.body.kind]
          if (spec === undefined) return null
          const { label, ...packet } = packetAppearance(spec, message.body)
          const answer = student.round.answerLabels.get(message.n)
          const text = mission.view.describeMessage(self, message)
          return (
            <InboxCard
              key={message.n}
              packet={packet}
              sentence={<GlossaryText text={text} glossary={mission.lesson.glossary} />}
              explanation={answer && texts.youDid({ label: answer })}
              kind={label}
              age={texts.ago({ ms: self.clockMs - message.atMs })}
            />
          )
        })}
      </section>
      <section>
        <h3>{texts.yourClock({ time: formatClock(self.clockMs, 'm:ss') })}</h3>
        {outcomes.length > 0 && <h3>{texts.lastAnswers}</h3>}
        <ul class="last-answers">
          {outcomes.map(({ key, kind, command, text, clockMs }) => (
            <li key={key}>
              <time class="mono">{formatClock(clockMs, 'm:ss')}</time>
              <span>
                {kind !== 'replied' && <span class="mono">{command} </span>}
                {text}
              </span>
            </li>
          ))}
        </ul>
      </section>
    </div>
  )
}

/** Lists which rules are left to the student at a help level and which run automatically. */
function RuleAutomation({ mission, level }: { mission: Mission; level: Level }) {
  const { rules, levels } = mission.protocol
  return [false, true].map(isAutomated => {
    const listed = Object.entries(rules).filter(([id]) => levels[level].includes(id) === isAutomated)
    if (listed.length === 0) return null
    return (
      <section>
        <h4>{isAutomated ? texts.byItself : texts.leftToYou}</h4>
        <ul class="rule-shares">
          {listed.map(([, { sentence }]) => (
            <li>{resolveText(sentence, mission, level)}</li>
          ))}
        </ul>
      </section>
    )
  })
}

/** Explains a mission to a student who is lost or joined late: its rules, who applies them, and its terms. */
export function RuleGuide({ mission, level, stage }: Pick<SeatState, 'mission' | 'level' | 'stage'>) {
  const { ruleCard, glossary } = mission.lesson
  const { brief } = briefingOf(mission, { stage })
  return (
    <div class="drawer-columns">
      <section>
        <h3>{ruleCard.title}</h3>
        <RuleList mission={mission} level={level} />
        <h3>{texts.briefing}</h3>
        <p>{brief}</p>
        <h3>{texts.levels[level]}</h3>
        <RuleAutomation mission={mission} level={level} />
      </section>
      <section>
        <h3>{texts.glossary}</h3>
        <dl>
          {Object.entries(glossary).map(([term, meaning]) => (
            <div>
              <dt>{term}</dt>
              <dd>
                {meaning}
                <TermConceptCardLinks term={term} />
              </dd>
            </div>
          ))}
        </dl>
      </section>
    </div>
  )
}

/** Lists a mission's rules in order, as they apply at a help level. */
export function RuleList({ mission, level }: { mission: Mission; level: Level }) {
  const { glossary } = mission.lesson
  return (
    <ol class="rules-list" key={`${mission.id} ${level}`} translate>
      {ruleCardAtLevel(mission, level).map(rule => (
        <li>
          <span>
            <b>
              <GlossaryText text={rule.strong} glossary={glossary} />
            </b>{' '}
            <GlossaryText text={rule.rest} glossary={glossary} />
          </span>
        </li>
      ))}
    </ol>
  )
}

/** Explains the parts of the screen. */
export function ScreenGuide({ level }: { level: Level }) {
  return (
    <ul class="how-to" key={level} translate>
      {texts.howTo.map(([part, explanation]) => (
        <li>
          <b>{part}</b> {explanation}
        </li>
      ))}
    </ul>
  )
}
