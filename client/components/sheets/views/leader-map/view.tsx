import './leader-map.css'
import type { ComponentChildren } from 'preact'
import type { LeaderMapWords } from '#shared/lesson/sheets/leader-map/en.ts'
import { OTHER_CHARS_MAX, SIGN_CHARS_MAX, WATCHERS, WAYS } from '#shared/lesson/sheets/leader-map/shape.ts'
import type { Answers, Given, Row } from '#shared/lesson/sheets/leader-map/shape.ts'
import { leaderMap } from '#shared/lesson/sheets/leader-map/sheet.ts'
import { Lines, TextField, Tick } from '../../parts/fields.tsx'
import { ChoiceField } from '../../parts/short-fields.tsx'
import { viewOf } from '../../parts/view.ts'
import type { FormProps, PaperProps } from '../../parts/view.ts'
import { MomentShown } from './moment.tsx'

type Props = PaperProps<Given, Answers, LeaderMapWords>

function Rows({ given, answers, words, work }: Props & { work: (row: Row, place: number) => ComponentChildren }) {
  return (
    <>
      {answers.rows.map((row, place) => (
        <div key={place} class="leaders-row">
          <b class="leaders-number">{place + 1}</b>
          <MomentShown moment={given.moments[place]} words={words} />
          <div class="leaders-work">{work(row, place)}</div>
        </div>
      ))}
    </>
  )
}

function Form(props: FormProps<Given, Answers, LeaderMapWords>) {
  const { answers, words, onChange } = props
  const fields = (row: Row, place: number) => {
    const change = (part: Partial<Row>) => onChange({ rows: answers.rows.with(place, { ...row, ...part }) })
    return (
      <>
        <div class="leaders-what">
          <ChoiceField
            label={words.ofRow(words.what, place + 1)}
            hint={words.what}
            options={WAYS.map(way => [way, words.ways[way]] as const)}
            value={row.what}
            onInput={what => change({ what })}
          />
          {row.what === 'other' && (
            <TextField
              label={words.ofRow(words.other, place + 1)}
              isLabelHidden
              hint={words.other}
              value={row.other}
              charsMax={OTHER_CHARS_MAX}
              onInput={other => change({ other })}
            />
          )}
        </div>
        <TextField
          label={words.ofRow(words.sign, place + 1)}
          isLabelHidden
          hint={words.signHint}
          value={row.sign}
          charsMax={SIGN_CHARS_MAX}
          rows={3}
          onInput={sign => change({ sign })}
        />
        <ChoiceField
          label={words.ofRow(words.seenBy, place + 1)}
          hint={words.seenBy}
          options={WATCHERS.map(watcher => [watcher, words.watchers[watcher]] as const)}
          value={row.seenBy}
          onInput={seenBy => change({ seenBy })}
        />
      </>
    )
  }
  return <Rows {...props} work={fields} />
}

function Paper(props: Props) {
  const { words } = props
  const written = ({ what, other, sign, seenBy }: Row) => (
    <>
      <div class="leaders-ticks">
        {WAYS.map(way => (
          <Tick key={way} isTicked={way === what}>
            {words.ways[way]}
            {way === 'other' && (
              <>
                : <bdi class="leaders-other">{what === 'other' && other}</bdi>
              </>
            )}
          </Tick>
        ))}
      </div>
      <Lines label={`${words.sign}:`} text={sign} lines={2} />
      <div class="leaders-ticks">
        <small>{words.seenBy}</small>
        {WATCHERS.map(watcher => (
          <Tick key={watcher} isTicked={watcher === seenBy}>
            {words.watchers[watcher]}
          </Tick>
        ))}
      </div>
    </>
  )
  return <Rows {...props} work={written} />
}

export const leaderMapView = viewOf(leaderMap, { Form, Paper })
