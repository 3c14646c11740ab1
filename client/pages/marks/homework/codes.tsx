import { useState } from 'preact/hooks'
import { unreachable } from '#shared/sim/model/assert.ts'
import { Button } from '../../../components/controls.tsx'
import { FilePick } from '../../../components/file-pick.tsx'
import { exerciseTitle } from '../../../components/homework/exercise-words.ts'
import { Icon } from '../../../components/icon.tsx'
import type { IconName } from '../../../components/icon.tsx'
import { Notice } from '../../../components/slips.tsx'
import { texts as tabTexts } from '../../../texts/homework-tab.ts'
import { file, put } from './filing.ts'
import type { Filed, Parcel } from './filing.ts'
import { refusalText } from './refusal-text.ts'
import type { Entry, Tray } from './use-tray.ts'

const texts = tabTexts.codes

const icons: Record<Filed['is'], IconName> = {
  filed: 'check',
  known: 'check',
  asks: 'help',
  refused: 'cross',
  failed: 'plug',
}

/** Form for pasting or dropping homework codes, with the result of importing each. */
export function Codes({ tray }: { tray: Tray }) {
  const [text, setText] = useState('')
  const count = (...kinds: (Filed['is'] | undefined)[]): number =>
    tray.entries.filter(({ filed }) => kinds.includes(filed?.is)).length
  return (
    <section class="homework-codes">
      <h2>{texts.title}</h2>
      <p class="quiet">{texts.lead}</p>
      <label class="homework-field">
        <span>{texts.label}</span>
        <textarea
          class="field mono"
          rows={4}
          spellcheck={false}
          value={text}
          onInput={event => setText(event.currentTarget.value)}
        />
        <small>{texts.note}</small>
      </label>
      <div class="homework-row">
        <Button kind="primary" onClick={() => tray.takeText(text) && setText('')}>
          {texts.check}
        </Button>
        <FilePick
          label={texts.files}
          kind="button button-plain"
          icon="open"
          multiple
          onFile={(...files) => void tray.takeFiles(files)}
        />
      </div>
      {tray.troubles.map(trouble => (
        <Notice kind="error">{trouble}</Notice>
      ))}
      <p role="status">
        {tray.entries.length > 0 && (
          <b>{texts.sum(count('filed', 'known'), count('refused'), count('asks', 'failed'), count(undefined))}</b>
        )}
      </p>
      <ol>
        {tray.entries.map(entry => (
          <li key={entry.n} class={entry.filed?.is === 'refused' ? 'is-refused' : undefined}>
            <Icon name={entry.filed === null ? 'dots' : icons[entry.filed.is]} />
            <small class="mono">{entry.from || texts.nth(entry.n)}</small>
            {entry.filed === null ? (
              <p>{texts.waits}</p>
            ) : (
              <ImportOutcome entry={entry} filed={entry.filed} tray={tray} />
            )}
          </li>
        ))}
      </ol>
    </section>
  )
}

const About = ({ name, parcel, statusText }: { name: string; parcel: Parcel; statusText: string }) => (
  <p>
    <b>
      <bdi>{name}</bdi>
    </b>{' '}
    {texts.holds(exerciseTitle(parcel.task.exercise), parcel.earned, parcel.pieces.length - 1)} {statusText}
  </p>
)

function ImportOutcome({ entry, filed, tray }: { entry: Entry; filed: Filed; tray: Tray }) {
  const choice = (label: string, doing: Parameters<Tray['settle']>[1]) => (
    <Button onClick={() => void tray.settle(entry, doing)}>{label}</Button>
  )
  switch (filed.is) {
    case 'refused':
      return (
        <p>
          <b>{filed.name === null ? texts.refused : texts.refusedOf(filed.name)}</b> {refusalText(filed.refusal)}
        </p>
      )
    case 'filed':
      return <About name={filed.name} parcel={filed.parcel} statusText={filed.isNew ? texts.filedNew : texts.filed} />
    case 'known':
      return <About name={filed.name} parcel={filed.parcel} statusText={texts.known} />
    case 'failed':
      return (
        <>
          <About name={filed.parcel.name} parcel={filed.parcel} statusText={`${texts.failed} ${filed.reason}`} />
          {choice(texts.again, access => file(access, filed.parcel))}
        </>
      )
    case 'asks': {
      const { parcel, owner, pieces, replaces } = filed
      const { student } = owner
      const why = [owner.is === 'namesake' && texts.namesake(student.name), replaces && texts.hasOther(student.name)]
      return (
        <>
          <About name={parcel.name} parcel={parcel} statusText={why.filter(one => one !== false).join(' ')} />
          {choice((replaces ? texts.replace : texts.fileFor)(student.name), access =>
            put(access, parcel, student, pieces),
          )}
          {owner.is === 'namesake' &&
            choice(texts.somebodyElse, access => file(access, { ...parcel, name: owner.freeName }))}
        </>
      )
    }
    default:
      return unreachable(filed)
  }
}
