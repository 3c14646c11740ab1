import './reflection.css'
import { useId } from 'preact/hooks'
import { clockText } from '#shared/i18n/format.ts'
import type { ReflectionWords } from '#shared/lesson/sheets/reflection/en.ts'
import { QUESTIONS, TEXT_CHARS_MAX } from '#shared/lesson/sheets/reflection/shape.ts'
import type { Given } from '#shared/lesson/sheets/reflection/shape.ts'
import { reflection } from '#shared/lesson/sheets/reflection/sheet.ts'
import { missionNow } from '../../../localized/missions.ts'
import { NodeGlyph } from '../../stage/glyphs.tsx'
import { Halves, Lines, TextField, Tick } from '../parts/fields.tsx'
import { SeeIt } from '../parts/origin.tsx'
import { viewOf } from '../parts/view.ts'

function Moment({ given: { atMs, what, node, was, heard }, words }: { given: Given; words: ReflectionWords }) {
  return (
    <>
      <p>
        <b>{words.moment}</b> <span class="mono quiet">{clockText(atMs, 'm:ss')}</span> <SeeIt atMs={atMs} />
      </p>
      {what.kind === 'left' ? (
        <p>{words.left(what.at)}</p>
      ) : (
        <p>
          {words.violation} <b>{missionNow(what.mission)?.invariants[what.invariant]?.words ?? what.invariant}</b>
        </p>
      )}
      <p class="quiet">{words.was[was](node)}</p>
      <ul class="ws-heard">
        {heard.map(({ peer, agoMs }) => (
          <li key={peer}>
            <NodeGlyph letter={peer} label={peer} sizePx={48} />
            <small>{words.ago(agoMs)}</small>
          </li>
        ))}
      </ul>
    </>
  )
}

export const reflectionView = viewOf(reflection, {
  Form: function Form({ given, answers, words, onChange }) {
    const group = useId()
    return (
      <Halves given={<Moment given={given} words={words} />}>
        <fieldset class="ws-questions">
          <legend>{words.question}</legend>
          {QUESTIONS.map((question, at) => (
            <label key={question}>
              <input
                type="radio"
                name={group}
                checked={answers.question === question}
                onChange={() => onChange({ ...answers, question })}
              />
              <span>
                {at + 1}. {words.questions[question]}
              </span>
            </label>
          ))}
        </fieldset>
        <TextField
          label={words.text}
          hint={words.textHint}
          value={answers.text}
          charsMax={TEXT_CHARS_MAX}
          rows={6}
          onInput={text => onChange({ ...answers, text })}
        />
      </Halves>
    )
  },
  Paper: ({ given, answers, words }) => (
    <Halves given={<Moment given={given} words={words} />}>
      {QUESTIONS.map(
        (question, at) =>
          (answers.question ?? question) === question && (
            <Tick key={question} isTicked={answers.question === question}>
              {at + 1}. {words.questions[question]}
            </Tick>
          ),
      )}
      <Lines text={answers.text} lines={12} />
    </Halves>
  ),
})
