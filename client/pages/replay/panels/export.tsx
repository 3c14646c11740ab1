import { useState } from 'preact/hooks'
import { formats } from '#shared/export/index.ts'
import type { FormatName } from '#shared/export/index.ts'
import { Button } from '../../../components/index.ts'
import { Sheet } from '../../../components/sheet.tsx'
import { saveFile } from '../../../link/storage/save-file.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { texts as all } from '../../../texts/replay.ts'
import { spreadsheetLocale } from '../../../localized/spreadsheet-locale.ts'

const texts = all.save
/** Each format's file name suffix and media type. */
const files: { readonly [F in FormatName]: [ending: string, type: string] } = {
  csv: ['.csv', 'text/csv'],
  shiviz: ['-shiviz.log', 'text/plain'],
  json: ['-operations.json', 'application/json'],
  facts: ['-facts.json', 'application/json'],
  jepsen: ['-jepsen.edn', 'application/edn'],
  elle: ['-elle.edn', 'application/edn'],
}

/** Downloads the recording, or an export for other tools. `name` is the recording's file name. */
export function Export({
  round,
  text,
  name,
  onClose,
}: {
  round: Round
  text: string
  name: string
  onClose: () => void
}) {
  const [refused, setRefused] = useState<string | null>(null)
  const stem = name.replace(/\.(jsonl|json|txt)$/, '')
  const { replayed, mission } = round
  const save = (form: FormatName): void => {
    const written = formats[form].write(
      {
        header: replayed.recording.header,
        mission,
        facts: replayed.facts,
        endMs: replayed.endMs,
        damage: replayed.damage,
      },
      { key: null, locale: spreadsheetLocale() },
    )
    const [ending, type] = files[form]
    setRefused(written.ok ? null : written.error)
    if (written.ok) saveFile(`${stem}${ending}`, [...written.chunks], type)
  }
  return (
    <Sheet title={texts.title} closeLabel={texts.close} onClose={onClose}>
      <ul class="export-list">
        <li>
          <Button kind="primary" icon="save" onClick={() => saveFile(name, [text], 'application/x-ndjson')}>
            {texts.recording}
          </Button>
          <span>{texts.recordingNote}</span>
        </li>
        {(Object.keys(texts.forms) as FormatName[]).map(form => (
          <li key={form}>
            <Button icon="save" onClick={() => save(form)}>
              {texts.forms[form][0]}
            </Button>
            <span>{texts.forms[form][1]}</span>
          </li>
        ))}
      </ul>
      <p role="alert">{refused}</p>
      <p class="quiet">{texts.noNames}</p>
    </Sheet>
  )
}
