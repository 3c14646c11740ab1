import { useRef, useState } from 'preact/hooks'
import { Button, Slider } from '../../components/controls.tsx'
import { useTemporaryFocus } from '../../components/hooks/use-temporary-focus.ts'
import { readKey } from '../../model/read-key.ts'
import type { DecisionCardView } from '../../model/student/card-controller.ts'
import type { ActionForm } from '../../model/student/card-state.ts'
import { Form } from '../../components/index.ts'
import { Icon } from '../../components/icon.tsx'
import { withOwnNode } from '#shared/describe/own-node.ts'
import type { PacingView, AnswerVerdict } from '#shared/analysis/decisions/self-pacing.ts'
import { formatFieldValue } from '#shared/describe/field-value.ts'
import { DELAY } from '#shared/sim/model/mistake.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts } from '#text/play'
import type { IdleStatus, Situation } from '#shared/sim/model/view/play.ts'
import { describeWait, withPlayerNames } from '../../model/student/player-names.ts'
import type { PlayerNames } from '../../model/student/player-names.ts'
import { revisionOfSituation } from '../../model/student/spoken-card.ts'
import type { StudentSession } from '../../model/student/student-session.ts'
import type { SeatState } from '../../model/student/student-round.ts'
import { DecisionCard, EventGlyph } from './decision-card.tsx'
import type { DecisionCardProps } from './decision-card.tsx'

interface SituationCardProps {
  game: StudentSession
  seat: SeatState
  names: PlayerNames
  card: DecisionCardView
  /** Whether the card states its facts and its rule, or only its subject. */
  showsRule: boolean
  /** Set in a self-paced round. Except in homework, a rule that is not shown can be unfolded there. */
  pacing: PacingView | undefined
  /** Dismisses the verdict on a mistake. */
  onContinue: (() => void) | undefined
  hasKeys: boolean
  isSilent: boolean
  getBoard: DecisionCardProps['getBoard']
}

/** Fills the decision card with the current situation, or else with what the node waits for. */
export function SituationCard(props: SituationCardProps) {
  const { game, seat, names, card, showsRule, pacing, onContinue, hasKeys, isSilent } = props
  const { cards } = game
  const { situation, prompt, form, feedback } = card
  if (pacing?.question === null && prompt === null)
    return (
      <DecisionCard
        options={[]}
        {...describeInterval({ seat, situation: card.boardSituation, pacing })}
        onPress={() => onContinue?.()}
      />
    )
  if (situation === null && prompt === null) {
    const status = describeWait(seat, null, names, showsRule)
    return (
      <DecisionCard
        cardKey="idle"
        glyph={<Icon name="eye" sizePx={24} />}
        facts={status.facts}
        feedback={feedback ?? { kind: 'remark', text: status.note }}
        missingAnswers={status.missingAnswers}
        options={[]}
        hasKeys={hasKeys}
        isSilent={isSilent}
        onPress={cards.press}
      />
    )
  }
  const deadline =
    situation === null || situation.deadlineMs === null
      ? null
      : { leftMs: situation.deadlineMs - seat.self.clockMs, totalMs: situation.deadlineMs - situation.sinceMs }
  const subject = showsRule ? undefined : situation?.subject
  const isPromptBelowFacts = situation !== null && prompt !== null && form === null
  const isWaiting = card.isQuiet && prompt === null
  const missingAnswers = isWaiting ? describeWait(seat, card.boardSituation, names, showsRule).missingAnswers : null
  return (
    <DecisionCard
      cardKey={situation?.key ?? 'shortcut'}
      glyph={situation && <EventGlyph mission={seat.mission} event={situation.event} />}
      facts={subject ?? situation?.facts ?? prompt ?? ''}
      revision={situation === null ? undefined : revisionOfSituation(situation)}
      rule={showsRule ? situation?.rule : undefined}
      isRuleFolded={card.isRuleFolded}
      isReplacement={card.isReplacement && hasKeys}
      feedback={feedback ?? (isPromptBelowFacts ? { kind: 'remark', text: `**${prompt}**` } : null)}
      missingAnswers={missingAnswers}
      deadline={deadline}
      options={card.options}
      hasKeys={hasKeys}
      isSilent={isSilent}
      getBoard={situation === null ? undefined : props.getBoard}
      onPress={id => withPlayerNames(names, seat.self.id, () => cards.press(id))}
    >
      {form !== null && (
        <ActionFormView
          key={JSON.stringify(form.action)}
          seat={seat}
          form={form}
          label={prompt ?? ''}
          onSubmit={values => withPlayerNames(names, seat.self.id, () => cards.submitForm(values))}
          onCancel={cards.cancel}
        />
      )}
    </DecisionCard>
  )
}

type FormValues = { readonly [name: string]: number | number[] }

/** Input for a logical timestamp: one box for the Lamport clock and one for each entry of the vector clock. */
function TimestampInput({
  label,
  peers,
  value,
  onInput,
}: {
  label: string
  peers: readonly NodeId[]
  value: readonly number[]
  onInput: (value: number[]) => void
}) {
  const nodeIds = NODE_IDS.slice(0, peers.length + 1)
  const names = [texts.clockBox, ...nodeIds]
  return (
    <fieldset class="stamp-input">
      <legend>{label}</legend>
      {names.map((name, boxIndex) => (
        <label key={name}>
          <span>{name}</span>
          <input
            class="field mono"
            type="number"
            min={0}
            step={1}
            inputMode="numeric"
            value={value[boxIndex] ?? 0}
            onFocus={event => event.currentTarget.select()}
            onInput={event =>
              onInput(value.with(boxIndex, Math.max(0, Math.round(event.currentTarget.valueAsNumber) || 0)))
            }
          />
        </label>
      ))}
    </fieldset>
  )
}

/** Returns zeros for a timestamp. A number starts at its current value, rounded and clamped, or else at its default. */
function initialValues({ mission, self }: ActionFormProps['seat'], { action, fields }: ActionForm): FormValues {
  const peer = self.peers.find(id => Object.values(action).includes(id)) ?? null
  const current = mission.protocol.actions[action.kind]?.currentValues?.(self, peer) ?? {}
  return Object.fromEntries(
    fields.map(({ name, field }) => {
      if (field.type !== 'integer') return [name, Array.from({ length: self.peers.length + 2 }, () => 0)]
      const { min, max, step, defaultValue } = field
      const value = current[name]
      return [name, value === undefined ? defaultValue : Math.max(min, Math.min(max, Math.round(value / step) * step))]
    }),
  )
}

interface ActionFormProps {
  seat: Pick<SeatState, 'mission' | 'self'>
  form: ActionForm
  label: string
  onSubmit: (values: FormValues) => void
  onCancel: () => void
}

/** Asks for the numbers and timestamps that an action lacks, in the place of the card's options. */
export function ActionFormView({ seat, form, label, onSubmit, onCancel }: ActionFormProps) {
  const [values, setValues] = useState(() => initialValues(seat, form))
  const element = useRef<HTMLFormElement>(null)
  useTemporaryFocus(() => element.current?.querySelector('input')?.focus())
  return (
    <Form
      ref={element}
      class="action-form"
      aria-label={label}
      onKeyDown={event => readKey(event) === 'Escape' && onCancel()}
      onSubmit={() => onSubmit(values)}
    >
      <div class="action-form-fields">
        {form.fields.map(({ name, field }) => {
          const value = values[name] ?? 0
          const onInput = (next: number | number[]): void => setValues({ ...values, [name]: next })
          if (field.type === 'stamp' && Array.isArray(value))
            return <TimestampInput label={field.label} peers={seat.self.peers} value={value} onInput={onInput} />
          if (field.type !== 'integer' || Array.isArray(value)) return null
          return <Slider {...field} value={value} text={formatFieldValue(value, field.unit)} onInput={onInput} />
        })}
      </div>
      <Button kind="light" type="submit">
        {texts.card.confirm}
      </Button>
      <Button onClick={onCancel}>{texts.cancel}</Button>
    </Form>
  )
}

// The parts of the round's screen that only a self-paced round has.

type Content = Pick<DecisionCardProps, 'cardKey' | 'glyph' | 'facts' | 'rule' | 'feedback' | 'isSilent'> &
  Partial<Pick<DecisionCardProps, 'options'>>

interface Moment {
  seat: SeatState
  /** The situation that the node is working on or waiting in. */
  situation: Situation | null
  pacing: PacingView
}

function describeVerdict({ mission, self }: SeatState, verdict: AnswerVerdict): Content {
  const { label, rightLabel, mistake, isJudged, isNewlyAutomated } = verdict
  const explanation = mistake && withOwnNode(self.id, () => mission.view.describeMistake(self.id, mistake))
  // A wrong Wait has the code of a delay, whose sentence blames slowness. The card's rule replaces that sentence.
  const isWrongWait = mistake?.code === DELAY.code
  if (explanation !== null)
    return {
      cardKey: 'verdict',
      glyph: <Icon name="cross" sizePx={24} />,
      facts:
        isWrongWait && rightLabel !== null
          ? texts.pacing.wrongWait({ label, rightLabel })
          : texts.pacing[mistake?.severity === 'unsafe' ? 'unsafe' : 'wrong'](verdict),
      rule: explanation.advice ?? (isWrongWait ? verdict.situation.rule : explanation.sentence),
      options: [{ id: 'continue', label: texts.pacing.continue }],
    }
  return {
    cardKey: 'verdict',
    glyph: <Icon name={isJudged ? 'check' : 'chosen'} sizePx={24} />,
    facts: isJudged ? texts.pacing.right(verdict) : texts.card.youChose(verdict),
    feedback: isNewlyAutomated ? { kind: 'remark', text: texts.pacing[isJudged ? 'mastered' : 'automated'] } : null,
  }
}

const describeStatus = ({ facts, note }: IdleStatus): Content => ({
  cardKey: 'idle',
  glyph: <Icon name="eye" sizePx={24} />,
  facts,
  feedback: { kind: 'remark', text: note },
})

function describeActivity({ seat: { mission, self }, situation, pacing }: Moment): Content {
  const { latest } = pacing.automatic
  // The heading stays the same through a run of automatic answers, which come too fast to read each.
  if (latest !== null)
    return {
      cardKey: 'idle',
      glyph: <Icon name="bot" sizePx={24} />,
      facts: texts.pacing.nodeDecides,
      feedback: { kind: 'done', text: `${latest.situation.subject ?? latest.situation.facts} **${latest.label}**` },
    }
  if (situation !== null && !pacing.isWaiting) {
    const glyph = <EventGlyph mission={mission} event={situation.event} />
    return { cardKey: 'idle', glyph, facts: situation.subject ?? situation.facts }
  }
  return describeStatus(mission.play.idleStatus(self, situation))
}

/** Fills the card between questions: with the verdict on the last answer, then with what the node does or awaits. */
function describeInterval(moment: Moment): Content {
  const { verdict, newStatus } = moment.pacing
  if (verdict !== null) return describeVerdict(moment.seat, verdict)
  if (newStatus !== null) return describeStatus(newStatus)
  // The node's activity changes faster than a screen reader could speak.
  return { ...describeActivity(moment), isSilent: true }
}

/** Says whether time runs, and how much the node has taken over. */
export function PacingStatus({ pacing: { question, verdict, automatic } }: { pacing: PacingView }) {
  const t = texts.pacing
  const isStopped = question !== null || Boolean(verdict?.mistake)
  return (
    <p class="pacing-status">
      <b>
        <Icon name={isStopped ? 'pause' : 'play'} />
        {question?.isSpotCheck ? t.spotCheck : isStopped ? t.stopped : t.running}
      </b>{' '}
      {automatic.count > 0 && <span>{t.automatic(automatic)}</span>}
    </p>
  )
}
