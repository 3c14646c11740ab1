import './leader-map.css'
import type { ComponentChildren } from 'preact'
import type { LeaderMapText } from '#shared/lesson/sheets/leader-map/en.ts'
import { OTHER_CHARS_MAX, SYMPTOM_CHARS_MAX, OBSERVERS, FAILURE_MODES } from '#shared/lesson/sheets/leader-map/shape.ts'
import type { Answers, Prefill, Row } from '#shared/lesson/sheets/leader-map/shape.ts'
import { leaderMap } from '#shared/lesson/sheets/leader-map/sheet.ts'
import { Lines, TextField, Tick } from '../../parts/fields.tsx'
import { ChoiceField } from '../../parts/short-fields.tsx'
import { viewOf } from '../../parts/view.ts'
import type { FormProps, PaperProps } from '../../parts/view.ts'
import { MomentShown } from './moment.tsx'

type Props = PaperProps<Prefill, Answers, LeaderMapText>

function Rows({ given, answers, text, work }: Props & { work: (row: Row, place: number) => ComponentChildren }) {
  return (
    <>
      {answers.rows.map((row, place) => (
        <div key={place} class="leaders-row">
          <b class="leaders-number">{place + 1}</b>
          <MomentShown moment={given.moments[place]} t={text} />
          <div class="leaders-work">{work(row, place)}</div>
        </div>
      ))}
    </>
  )
}

function Form(props: FormProps<Prefill, Answers, LeaderMapText>) {
  const { answers, text, onChange } = props
  const fields = (row: Row, place: number) => {
    const change = (part: Partial<Row>) => onChange({ rows: answers.rows.with(place, { ...row, ...part }) })
    return (
      <>
        <div class="leaders-what">
          <ChoiceField
            label={text.ofRow(text.what, place + 1)}
            hint={text.what}
            options={FAILURE_MODES.map(way => [way, text.ways[way]] as const)}
            value={row.failureMode}
            onInput={what => change({ failureMode: what })}
          />
          {row.failureMode === 'other' && (
            <TextField
              label={text.ofRow(text.other, place + 1)}
              isLabelHidden
              hint={text.other}
              value={row.other}
              charsMax={OTHER_CHARS_MAX}
              onInput={other => change({ other })}
            />
          )}
        </div>
        <TextField
          label={text.ofRow(text.sign, place + 1)}
          isLabelHidden
          hint={text.signHint}
          value={row.symptom}
          charsMax={SYMPTOM_CHARS_MAX}
          rows={3}
          onInput={sign => change({ symptom: sign })}
        />
        <ChoiceField
          label={text.ofRow(text.seenBy, place + 1)}
          hint={text.seenBy}
          options={OBSERVERS.map(watcher => [watcher, text.watchers[watcher]] as const)}
          value={row.observer}
          onInput={seenBy => change({ observer: seenBy })}
        />
      </>
    )
  }
  return <Rows {...props} work={fields} />
}

function Paper(props: Props) {
  const { text } = props
  const written = ({ failureMode: what, other, symptom: sign, observer: seenBy }: Row) => (
    <>
      <div class="leaders-ticks">
        {FAILURE_MODES.map(way => (
          <Tick key={way} isTicked={way === what}>
            {text.ways[way]}
            {way === 'other' && (
              <>
                : <bdi class="leaders-other">{what === 'other' && other}</bdi>
              </>
            )}
          </Tick>
        ))}
      </div>
      <Lines label={`${text.sign}:`} text={sign} lines={2} />
      <div class="leaders-ticks">
        <small>{text.seenBy}</small>
        {OBSERVERS.map(watcher => (
          <Tick key={watcher} isTicked={watcher === seenBy}>
            {text.watchers[watcher]}
          </Tick>
        ))}
      </div>
    </>
  )
  return <Rows {...props} work={written} />
}

export const leaderMapView = viewOf(leaderMap, { Form, Paper })
