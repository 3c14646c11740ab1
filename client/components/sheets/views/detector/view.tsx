import './detector.css'
import { isCompleteArrow, namedStates } from '#shared/lesson/sheets/detector/state-machine.ts'
import {
  ARROW_CONDITION_CHARS_MAX,
  ARROWS_MAX,
  EMPTY_ARROW,
  STATE_CHARS_MAX,
} from '#shared/lesson/sheets/detector/schema.ts'
import type { Answers, Arrow, Prefill, StateTimeline } from '#shared/lesson/sheets/detector/schema.ts'
import { detectorWorksheet } from '#shared/lesson/sheets/detector/sheet.ts'
import { hasContent } from '#shared/lesson/sheets/prose.ts'
import type { DetectorText } from '#text/lesson/sheets/detector'
import { Button } from '../../../controls.tsx'
import { RuledLines, TextField } from '../../parts/fields.tsx'
import { ChoiceField } from '../../parts/short-fields.tsx'
import { defineSheetView } from '../../parts/view.ts'
import type { SheetFormProps, SheetPaperProps } from '../../parts/view.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { NodeGlyph, PacketGlyph } from '../../../stage/glyphs.tsx'
import { ReplayLink, useOwnNode } from '../../parts/origin.tsx'
import { StateMachineDiagram } from './machine-drawing.tsx'

const TICKS = 5

/** Draws a timeline of the heartbeats that a node received and what it believed about a peer, above the true state. */
function BeliefTimeline({ problem, text }: { problem: Prefill; text: DetectorText }) {
  const { node, peer, fromMs, toMs, heartbeatTimesMs } = problem
  const ownNode = useOwnNode()
  const percent = (ms: number): string => `${Math.max(0, Math.min(100, (100 * ms) / Math.max(1, toMs - fromMs)))}%`
  const firstSuspectedAtMs = problem.belief.find(({ state }) => state === 'suspected')?.atMs ?? fromMs
  const renderSpans = (line: StateTimeline<keyof DetectorText['timelineStates']>) => (
    <dd>
      {line.map(({ atMs, state }, index) => (
        <span
          key={index}
          class={`detector-span is-${state}`}
          style={{ left: percent(atMs - fromMs), width: percent((line[index + 1]?.atMs ?? toMs) - atMs) }}
          title={`${formatClock(atMs, 'm:ss')} ${text.timelineStates[state]}`}
        >
          <span class="sr-only">{formatClock(atMs, 'm:ss')} </span>
          <small>{text.timelineStates[state]}</small>
        </span>
      ))}
    </dd>
  )
  return (
    <div class="ws-given detector-round">
      <p>
        <b>{text.about({ node, peer })}</b> <small>{text.horizon({ node })}</small>{' '}
        <ReplayLink atMs={firstSuspectedAtMs} />
      </p>
      <dl class="detector-lines">
        <dt>{text.heartbeatsReceived({ node })}</dt>
        <dd>
          <span class="sr-only">{text.heartbeatCount({ count: heartbeatTimesMs.length })}</span>
          {heartbeatTimesMs.map((atMs, index) => (
            <span key={index} class="detector-beat" style={{ left: percent(atMs - fromMs) }}>
              <PacketGlyph family="beat" sizePx={16} />
            </span>
          ))}
        </dd>
        <dt>
          {text.believed({ node })} <NodeGlyph glyph={node} isOwn={node === ownNode} sizePx={22} />
        </dt>
        {renderSpans(problem.belief)}
        <dt class="detector-horizon">
          {text.truth({ peer })} <NodeGlyph glyph={peer} sizePx={22} />
        </dt>
        {renderSpans(problem.truth)}
        <dt>{text.link({ peer, node })}</dt>
        {renderSpans(problem.link)}
      </dl>
      <div class="detector-times mono" aria-hidden="true">
        {Array.from({ length: TICKS + 1 }, (_, tick) => (
          <span key={tick}>{formatClock(fromMs + (tick * (toMs - fromMs)) / TICKS, 'm:ss')}</span>
        ))}
      </div>
    </div>
  )
}

function Form({ problem, answers, text, onChange }: SheetFormProps<Prefill, Answers, DetectorText>) {
  const { states, arrows } = answers
  const options = namedStates(answers).map(state => [state, states[state] ?? ''] as const)
  const arrowFields = (arrow: Arrow, index: number) => {
    const change = (part: Partial<Arrow>) => onChange({ states, arrows: arrows.with(index, { ...arrow, ...part }) })
    return (
      <div key={index} class="detector-arrow">
        {(['from', 'to'] as const).map(end => (
          <ChoiceField
            key={end}
            label={text.ofArrow({ field: text[end], arrow: index + 1 })}
            hint={text[end]}
            options={options}
            value={arrow[end]}
            onInput={state => change({ [end]: state })}
          />
        ))}
        <TextField
          label={text.ofArrow({ field: text.when, arrow: index + 1 })}
          isLabelHidden
          hint={text.whenHint}
          value={arrow.when}
          charsMax={ARROW_CONDITION_CHARS_MAX}
          onInput={when => change({ when })}
        />
        <Button
          kind="quiet"
          icon="cross"
          label={text.ofArrow({ field: text.removeArrow, arrow: index + 1 })}
          onClick={() => onChange({ states, arrows: arrows.toSpliced(index, 1) })}
        />
      </div>
    )
  }
  return (
    <>
      <BeliefTimeline problem={problem} text={text} />
      <div class="detector-work">
        <div class="detector-fields">
          <b>{text.states}</b>
          <div class="detector-states">
            {states.map((name, index) => (
              <TextField
                key={index}
                label={text.state({ number: index + 1 })}
                isLabelHidden
                hint={text.stateHints[index] ?? text.state({ number: index + 1 })}
                value={name}
                charsMax={STATE_CHARS_MAX}
                onInput={text => onChange({ states: states.with(index, text), arrows })}
              />
            ))}
          </div>
          <b>{text.arrows}</b>
          {arrows.map(arrowFields)}
          <Button
            icon="plus"
            disabledReason={arrows.length < ARROWS_MAX ? null : text.arrowsFull({ max: ARROWS_MAX })}
            onClick={() => onChange({ states, arrows: [...arrows, EMPTY_ARROW] })}
          >
            {text.addArrow}
          </Button>
        </div>
        <StateMachineDiagram machine={answers} text={text} hint={text.drawnHere} />
      </div>
    </>
  )
}

function Paper({ problem, answers, text }: SheetPaperProps<Prefill, Answers, DetectorText>) {
  const unfinished = answers.arrows.filter(arrow => !isCompleteArrow(answers, arrow) && hasContent(arrow.when))
  return (
    <>
      <BeliefTimeline problem={problem} text={text} />
      <StateMachineDiagram machine={answers} text={text} hint={text.drawHere} />
      {unfinished.length > 0 && (
        <RuledLines label={text.unfinished} text={unfinished.map(({ when }) => when).join(' / ')} />
      )}
    </>
  )
}

export const detectorView = defineSheetView(detectorWorksheet, { Form, Paper })
