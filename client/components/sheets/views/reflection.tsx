import './reflection.css'
import { useId } from 'preact/hooks'
import { formatClock } from '#shared/i18n/format.ts'
import { REFLECTION_QUESTIONS, TEXT_CHARS_MAX } from '#shared/lesson/sheets/reflection/schema.ts'
import type { Prefill } from '#shared/lesson/sheets/reflection/schema.ts'
import { reflectionWorksheet } from '#shared/lesson/sheets/reflection/sheet.ts'
import type { ReflectionText } from '#text/lesson/sheets/reflection'
import { getMissionIfLoaded } from '../../../loader/missions.ts'
import { NodeGlyph } from '../../stage/glyphs.tsx'
import { TwoColumns, RuledLines, TextField, PaperCheckbox } from '../parts/fields.tsx'
import { ReplayLink } from '../parts/origin.tsx'
import { defineSheetView } from '../parts/view.ts'

function Moment({
  problem: { atMs, incident, node, nodeState, lastHeard },
  t,
}: {
  problem: Prefill
  t: ReflectionText
}) {
  const invariant =
    incident.kind === 'left' ? undefined : getMissionIfLoaded(incident.mission)?.scoring.invariants[incident.invariant]
  return (
    <>
      <p>
        <b>{t.moment}</b> <span class="mono quiet">{formatClock(atMs, 'm:ss')}</span> <ReplayLink atMs={atMs} />
      </p>
      {incident.kind === 'left' ? (
        <p>{t.left({ node: incident.at })}</p>
      ) : (
        <p>
          {t.violation} <b>{invariant?.name ?? incident.invariant}.</b> {invariant?.statement}
        </p>
      )}
      <p class="quiet">{t.was[nodeState]({ node })}</p>
      <ul class="ws-heard">
        {lastHeard.map(({ peer, agoMs }) => (
          <li key={peer}>
            <NodeGlyph glyph={peer} label={peer} sizePx={48} />
            <small>{t.ago({ ms: agoMs })}</small>
          </li>
        ))}
      </ul>
    </>
  )
}

export const reflectionView = defineSheetView(reflectionWorksheet, {
  Form: function Form({ problem, answers, text, onChange }) {
    const group = useId()
    return (
      <TwoColumns problem={<Moment problem={problem} t={text} />}>
        <fieldset class="ws-questions">
          <legend>{text.question}</legend>
          {REFLECTION_QUESTIONS.map((question, index) => (
            <label key={question}>
              <input
                type="radio"
                name={group}
                checked={answers.question === question}
                onChange={() => onChange({ ...answers, question })}
              />
              <span>
                {index + 1}. {text.questions[question]}
              </span>
            </label>
          ))}
        </fieldset>
        <TextField
          label={text.text}
          hint={text.textHint}
          value={answers.text}
          charsMax={TEXT_CHARS_MAX}
          rows={6}
          onInput={text => onChange({ ...answers, text })}
        />
      </TwoColumns>
    )
  },
  Paper: ({ problem, answers, text }) => (
    <TwoColumns problem={<Moment problem={problem} t={text} />}>
      {REFLECTION_QUESTIONS.map(
        (question, index) =>
          (answers.question ?? question) === question && (
            <PaperCheckbox key={question} isTicked={answers.question === question}>
              {index + 1}. {text.questions[question]}
            </PaperCheckbox>
          ),
      )}
      <RuledLines text={answers.text} lines={12} />
    </TwoColumns>
  ),
})
