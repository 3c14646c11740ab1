import './leader-map/leader-map.css'
import type { ComponentChildren } from 'preact'
import {
  FAILURE_MODES,
  OBSERVERS,
  OTHER_CHARS_MAX,
  SYMPTOM_CHARS_MAX,
} from '#shared/lesson/sheets/leader-map/schema.ts'
import type { Answers, LeaderMoment, Leadership, Prefill, Row } from '#shared/lesson/sheets/leader-map/schema.ts'
import { leaderMapWorksheet } from '#shared/lesson/sheets/leader-map/sheet.ts'
import type { InvariantId } from '#shared/missions/election/invariants.ts'
import type { LeaderMapText } from '#text/lesson/sheets/leader-map'
import { PaperCheckbox, RuledLines, TextField, ChoiceField } from '../parts/fields.tsx'
import { defineSheetView } from '../parts/view.ts'
import type { SheetFormProps, SheetPaperProps } from '../parts/view.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { unreachable } from '#shared/sim/model/assert.ts'
import { InvariantStatusIcon } from '../../panels.tsx'
import { NodeGlyph, PacketGlyph } from '../../stage/glyphs.tsx'
import { PartitionGlyph } from '../../stage/partition-glyph.tsx'
import { ReplayLink, useOwnNode } from '../parts/origin.tsx'

/** The invariant's id comes from the student's browser, so it may be unknown. */
function describeViolation(invariant: string, t: LeaderMapText): string {
  const violations: { [Id in InvariantId]: string } = t.violations
  return Object.entries(violations).find(([id]) => id === invariant)?.[1] ?? t.otherViolation
}

function Leader({ reign: { node, term }, state = 'ok' }: { reign: Leadership; state?: 'ok' | 'paused' | 'crashed' }) {
  const ownNode = useOwnNode()
  return (
    <NodeGlyph
      glyph={node}
      isOwn={node === ownNode}
      fill="full"
      isLeader
      state={state}
      badge={`T${term}`}
      sizePx={76}
    />
  )
}

function describeMoment(moment: LeaderMoment, t: LeaderMapText) {
  switch (moment.kind) {
    case 'two-leaders':
      return {
        sentence: t.twoLeaders({ ...moment.next, oldNode: moment.old.node, oldTerm: moment.old.term }),
        picture: (
          <>
            <Leader reign={moment.old} />
            {moment.isPartitioned && <PartitionGlyph heightPx={54} label={t.cutOffFrom} />}
            <Leader reign={moment.next} />
          </>
        ),
      }
    case 'paused':
    case 'crashed':
      return {
        sentence: t[moment.kind](moment.leader),
        picture: <Leader reign={moment.leader} state={moment.kind} />,
      }
    case 'expired':
      return {
        sentence: t.expired(moment),
        picture: <PacketGlyph family="client" sizePx={34} />,
      }
    case 'violated':
      return {
        sentence: describeViolation(moment.invariant, t),
        picture: <InvariantStatusIcon state="broken" sizePx={40} />,
      }
    default:
      return unreachable(moment)
  }
}

/**
 * The left half of a worksheet row: one notable moment of the round, such as a leader's crash, as glyphs and one
 * sentence. Shows instructions if the row has no moment.
 */
function MomentSummary({ moment, t }: { moment: LeaderMoment | undefined; t: LeaderMapText }) {
  if (moment === undefined) return <p class="leaders-moment quiet">{t.noMoment}</p>
  const { picture, sentence } = describeMoment(moment, t)
  return (
    <div class="leaders-moment">
      <div class="leaders-picture">{picture}</div>
      <p>
        <small class="mono">{formatClock(moment.atMs, 'm:ss')}</small> <ReplayLink atMs={moment.atMs} />
        <br />
        {sentence}
      </p>
    </div>
  )
}

type Props = SheetPaperProps<Prefill, Answers, LeaderMapText>

function Rows({
  problem,
  answers,
  text,
  renderAnswer,
}: Props & { renderAnswer: (row: Row, index: number) => ComponentChildren }) {
  return (
    <>
      {answers.rows.map((row, index) => (
        <div key={index} class="leaders-row">
          <b class="leaders-number">{index + 1}</b>
          <MomentSummary moment={problem.moments[index]} t={text} />
          <div class="leaders-work">{renderAnswer(row, index)}</div>
        </div>
      ))}
    </>
  )
}

function Form(props: SheetFormProps<Prefill, Answers, LeaderMapText>) {
  const { answers, text, onChange } = props
  const renderFields = (row: Row, index: number) => {
    const change = (part: Partial<Row>) => onChange({ rows: answers.rows.with(index, { ...row, ...part }) })
    return (
      <>
        <div class="leaders-what">
          <ChoiceField
            label={text.ofRow({ field: text.what, row: index + 1 })}
            hint={text.what}
            options={FAILURE_MODES.map(failureMode => [failureMode, text.ways[failureMode]] as const)}
            value={row.failureMode}
            onInput={failureMode => change({ failureMode })}
          />
          {row.failureMode === 'other' && (
            <TextField
              label={text.ofRow({ field: text.other, row: index + 1 })}
              isLabelHidden
              hint={text.other}
              value={row.other}
              charsMax={OTHER_CHARS_MAX}
              onInput={other => change({ other })}
            />
          )}
        </div>
        <TextField
          label={text.ofRow({ field: text.sign, row: index + 1 })}
          isLabelHidden
          hint={text.signHint}
          value={row.symptom}
          charsMax={SYMPTOM_CHARS_MAX}
          rows={3}
          onInput={symptom => change({ symptom })}
        />
        <ChoiceField
          label={text.ofRow({ field: text.seenBy, row: index + 1 })}
          hint={text.seenBy}
          options={OBSERVERS.map(watcher => [watcher, text.watchers[watcher]] as const)}
          value={row.observer}
          onInput={observer => change({ observer })}
        />
      </>
    )
  }
  return <Rows {...props} renderAnswer={renderFields} />
}

function Paper(props: Props) {
  const { text } = props
  const renderAnswer = ({ failureMode: what, other, symptom, observer }: Row) => (
    <>
      <div class="leaders-ticks">
        {FAILURE_MODES.map(failureMode => (
          <PaperCheckbox key={failureMode} isTicked={failureMode === what}>
            {text.ways[failureMode]}
            {failureMode === 'other' && (
              <>
                : <bdi class="leaders-other">{what === 'other' && other}</bdi>
              </>
            )}
          </PaperCheckbox>
        ))}
      </div>
      <RuledLines label={`${text.sign}:`} text={symptom} lines={2} />
      <div class="leaders-ticks">
        <small>{text.seenBy}</small>
        {OBSERVERS.map(watcher => (
          <PaperCheckbox key={watcher} isTicked={watcher === observer}>
            {text.watchers[watcher]}
          </PaperCheckbox>
        ))}
      </div>
    </>
  )
  return <Rows {...props} renderAnswer={renderAnswer} />
}

export const leaderMapView = defineSheetView(leaderMapWorksheet, { Form, Paper })
