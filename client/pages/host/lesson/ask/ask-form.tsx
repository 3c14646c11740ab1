import { useState } from 'preact/hooks'
import { missionQuestions } from '#shared/lesson/asking/mission-questions.ts'
import type { PreparedQuestion } from '#shared/lesson/asking/mission-questions.ts'
import { OPTION_LENGTH_MAX, OPTIONS_MAX, QUESTION_LENGTH_MAX } from '#shared/wire/question.ts'
import { Button, Segmented } from '../../../../components/index.ts'
import { texts } from '../../../../texts/direct.ts'
import type { Session } from '../../state/session.ts'
import { selectedCluster } from '../../state/session.ts'
import { missionAnswers } from './mission-answers.ts'
import { RightField } from './right-field.tsx'
import type { Marked } from './right-field.tsx'

const t = texts.poll
type Sort = 'nodes' | 'yes-no' | 'free'

const unmarked: Marked = { option: null, why: '' }

/**
 * Form for polling the class with one of the mission's questions or a custom one. `initialText` selects the question to
 * start with.
 */
export function PollForm({ session, ready, inRound }: { session: Session; ready: string; inRound: boolean }) {
  const mission = session.mission()
  const atHand = mission === null ? [] : missionQuestions(mission, missionAnswers)
  const named = (questionText: string): PreparedQuestion | undefined => atHand.find(one => one.text === questionText)
  const [text, setText] = useState(ready === '' ? (atHand[0]?.text ?? '') : ready)
  const [sort, setSort] = useState<Sort>('free')
  const [free, setFree] = useState(named(text)?.options ?? ['', ''])
  const [marked, setMarked] = useState<Marked>(named(text)?.correctAnswer ?? unmarked)
  const nodes = selectedCluster(session)?.nodes ?? []
  const typed = (sort === 'nodes' ? nodes : sort === 'yes-no' ? [t.yes, t.no, t.cannotKnow] : free).map(one =>
    one.trim(),
  )
  const options = typed.filter(one => one !== '')
  // Empty options are dropped, which can shift the index of the correct one.
  const option = options.indexOf(typed[marked.option ?? -1] ?? '')
  const refusal = text.trim() === '' || options.length < 2 || new Set(options).size < options.length ? t.needs : null
  return (
    <form
      class="ask-sheet"
      onSubmit={event => {
        event.preventDefault()
        if (refusal === null)
          void session.command({
            kind: 'ask',
            text: text.trim(),
            options,
            ...(option < 0 ? {} : { right: { option, why: marked.why } }),
          })
      }}
    >
      <p class="quiet">{inRound ? t.description : t.descriptionOutsideRound}</p>
      {atHand.length > 0 && (
        <label>
          <span>{t.ready}</span>
          <select
            class="field"
            value={named(text)?.text ?? ''}
            onChange={event => {
              const one = named(event.currentTarget.value)
              setText(one?.text ?? '')
              setFree(one?.options ?? ['', ''])
              setMarked(one?.correctAnswer ?? unmarked)
              setSort('free')
            }}
          >
            <option value="">{t.own}</option>
            {atHand.map(one => (
              <option key={one.text} value={one.text}>
                {one.text}
              </option>
            ))}
          </select>
        </label>
      )}
      <label>
        <span>{t.question}</span>
        <textarea
          class="field"
          rows={2}
          value={text}
          maxLength={QUESTION_LENGTH_MAX}
          onInput={event => setText(event.currentTarget.value)}
        />
      </label>
      <Segmented
        label={t.answers}
        value={sort}
        onChange={next => {
          setSort(next)
          setMarked(unmarked)
        }}
        options={[
          { value: 'free', label: t.free },
          { value: 'yes-no', label: t.yesNo },
          ...(nodes.length >= 2 && nodes.length <= OPTIONS_MAX ? [{ value: 'nodes' as const, label: t.nodes }] : []),
        ]}
      />
      {sort === 'free' ? (
        <div class="ask-options-free">
          {free.map((one, at) => (
            <label key={at}>
              <span class="sr-only">{t.option(at + 1)}</span>
              <input
                class="field"
                value={one}
                placeholder={t.option(at + 1)}
                maxLength={OPTION_LENGTH_MAX}
                onInput={event => setFree(free.map((old, index) => (index === at ? event.currentTarget.value : old)))}
              />
            </label>
          ))}
          {free.length < OPTIONS_MAX && (
            <Button kind="quiet" onClick={() => setFree([...free, ''])}>
              {t.more}
            </Button>
          )}
        </div>
      ) : (
        <p class="ask-options-set">
          {options.map((one, at) => (
            <span key={one}>
              <b class="mono">{at + 1}</b> {one}
            </span>
          ))}
        </p>
      )}
      <RightField options={typed} marked={option < 0 ? { ...marked, option: null } : marked} onChange={setMarked} />
      <Button kind="primary" type="submit" icon={inRound ? 'pause' : 'people'} refusal={refusal}>
        {inRound ? t.send : t.sendAfter}
      </Button>
    </form>
  )
}
