import { useState } from 'preact/hooks'
import { questionsOf } from '#shared/lesson/asking/mission-questions.ts'
import type { ReadyQuestion } from '#shared/lesson/asking/mission-questions.ts'
import { OPTION_LENGTH_MAX, OPTIONS_MAX, QUESTION_LENGTH_MAX } from '#shared/wire/question.ts'
import { Button, Segmented } from '../../../../components/index.ts'
import { texts } from '../../../../texts/direct.ts'
import type { Session } from '../../state/session.ts'
import { selectedCluster } from '../../state/session.ts'
import { missionAnswers } from './mission-answers.ts'
import { RightField } from './right-field.tsx'
import type { Marked } from './right-field.tsx'

const words = texts.ask
type Sort = 'nodes' | 'yes-no' | 'free'

const unmarked: Marked = { option: null, why: '' }

/**
 * Form for polling the class with one of the mission's questions or a custom one. `initialText` selects the question to
 * start with.
 */
export function AskForm({ session, ready, inRound }: { session: Session; ready: string; inRound: boolean }) {
  const mission = session.mission()
  const atHand = mission === null ? [] : questionsOf(mission, missionAnswers)
  const named = (asked: string): ReadyQuestion | undefined => atHand.find(one => one.text === asked)
  const [text, setText] = useState(ready === '' ? (atHand[0]?.text ?? '') : ready)
  const [sort, setSort] = useState<Sort>('free')
  const [free, setFree] = useState(named(text)?.options ?? ['', ''])
  const [marked, setMarked] = useState<Marked>(named(text)?.right ?? unmarked)
  const nodes = selectedCluster(session)?.nodes ?? []
  const typed = (sort === 'nodes' ? nodes : sort === 'yes-no' ? [words.yes, words.no, words.cannotKnow] : free).map(
    one => one.trim(),
  )
  const options = typed.filter(one => one !== '')
  // Empty options are dropped, which can shift the index of the correct one.
  const option = options.indexOf(typed[marked.option ?? -1] ?? '')
  const refusal =
    text.trim() === '' || options.length < 2 || new Set(options).size < options.length ? words.needs : null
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
      <p class="quiet">{inRound ? words.words : words.wordsAfter}</p>
      {atHand.length > 0 && (
        <label>
          <span>{words.ready}</span>
          <select
            class="field"
            value={named(text)?.text ?? ''}
            onChange={event => {
              const one = named(event.currentTarget.value)
              setText(one?.text ?? '')
              setFree(one?.options ?? ['', ''])
              setMarked(one?.right ?? unmarked)
              setSort('free')
            }}
          >
            <option value="">{words.own}</option>
            {atHand.map(one => (
              <option key={one.text} value={one.text}>
                {one.text}
              </option>
            ))}
          </select>
        </label>
      )}
      <label>
        <span>{words.question}</span>
        <textarea
          class="field"
          rows={2}
          value={text}
          maxLength={QUESTION_LENGTH_MAX}
          onInput={event => setText(event.currentTarget.value)}
        />
      </label>
      <Segmented
        label={words.answers}
        value={sort}
        onChange={next => {
          setSort(next)
          setMarked(unmarked)
        }}
        options={[
          { value: 'free', label: words.free },
          { value: 'yes-no', label: words.yesNo },
          ...(nodes.length >= 2 && nodes.length <= OPTIONS_MAX
            ? [{ value: 'nodes' as const, label: words.nodes }]
            : []),
        ]}
      />
      {sort === 'free' ? (
        <div class="ask-options-free">
          {free.map((one, at) => (
            <label key={at}>
              <span class="sr-only">{words.option(at + 1)}</span>
              <input
                class="field"
                value={one}
                placeholder={words.option(at + 1)}
                maxLength={OPTION_LENGTH_MAX}
                onInput={event => setFree(free.map((old, index) => (index === at ? event.currentTarget.value : old)))}
              />
            </label>
          ))}
          {free.length < OPTIONS_MAX && (
            <Button kind="quiet" onClick={() => setFree([...free, ''])}>
              {words.more}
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
        {inRound ? words.send : words.sendAfter}
      </Button>
    </form>
  )
}
