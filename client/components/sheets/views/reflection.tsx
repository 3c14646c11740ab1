import './reflection.css'
import { useId } from 'preact/hooks'
import { formatClock } from '#shared/i18n/format.ts'
import type { ReflectionText } from '#shared/lesson/sheets/reflection/en.ts'
import { REFLECTION_QUESTIONS, TEXT_CHARS_MAX } from '#shared/lesson/sheets/reflection/shape.ts'
import type { Prefill } from '#shared/lesson/sheets/reflection/shape.ts'
import { reflection } from '#shared/lesson/sheets/reflection/sheet.ts'
import { missionNow } from '../../../localized/missions.ts'
import { NodeGlyph } from '../../stage/glyphs.tsx'
import { Halves, Lines, TextField, Tick } from '../parts/fields.tsx'
import { SeeIt } from '../parts/origin.tsx'
import { viewOf } from '../parts/view.ts'

function Moment({
  given: { atMs, incident: what, node, nodeState: was, lastHeard: heard },
  t,
}: {
  given: Prefill
  t: ReflectionText
}) {
  return (
    <>
      <p>
        <b>{t.moment}</b> <span class="mono quiet">{formatClock(atMs, 'm:ss')}</span> <SeeIt atMs={atMs} />
      </p>
      {what.kind === 'left' ? (
        <p>{t.left(what.at)}</p>
      ) : (
        <p>
          {t.violation} <b>{missionNow(what.mission)?.invariants[what.invariant]?.statement ?? what.invariant}</b>
        </p>
      )}
      <p class="quiet">{t.was[was](node)}</p>
      <ul class="ws-heard">
        {heard.map(({ peer, agoMs }) => (
          <li key={peer}>
            <NodeGlyph letter={peer} label={peer} sizePx={48} />
            <small>{t.ago(agoMs)}</small>
          </li>
        ))}
      </ul>
    </>
  )
}

export const reflectionView = viewOf(reflection, {
  Form: function Form({ given, answers, text, onChange }) {
    const group = useId()
    return (
      <Halves given={<Moment given={given} t={text} />}>
        <fieldset class="ws-questions">
          <legend>{text.question}</legend>
          {REFLECTION_QUESTIONS.map((question, at) => (
            <label key={question}>
              <input
                type="radio"
                name={group}
                checked={answers.question === question}
                onChange={() => onChange({ ...answers, question })}
              />
              <span>
                {at + 1}. {text.questions[question]}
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
      </Halves>
    )
  },
  Paper: ({ given, answers, text }) => (
    <Halves given={<Moment given={given} t={text} />}>
      {REFLECTION_QUESTIONS.map(
        (question, at) =>
          (answers.question ?? question) === question && (
            <Tick key={question} isTicked={answers.question === question}>
              {at + 1}. {text.questions[question]}
            </Tick>
          ),
      )}
      <Lines text={answers.text} lines={12} />
    </Halves>
  ),
})
