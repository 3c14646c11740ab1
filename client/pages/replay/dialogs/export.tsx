import { useState } from 'preact/hooks'
import { exportFormats } from '#shared/export/index.ts'
import type { ExportFormatName } from '#shared/export/index.ts'
import { Button } from '../../../components/index.ts'
import { Dialog } from '../../../components/dialog.tsx'
import { saveFile } from '../../../link/storage/save-file.ts'
import { texts as all } from '#text/replay'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import type { ShareRoundDialogProps } from './share.tsx'

const texts = all.save
/** Each format's file name suffix and media type. */
const FILE_TYPES: { readonly [F in ExportFormatName]: [suffix: string, type: string] } = {
  shiviz: ['-shiviz.log', 'text/plain'],
  json: ['-operations.json', 'application/json'],
  facts: ['-facts.json', 'application/json'],
  jepsen: ['-jepsen.edn', 'application/edn'],
  elle: ['-elle.edn', 'application/edn'],
}

/** Downloads the recording, or an export for other tools. `name` is the recording's file name. */
export function ExportRoundDialog({ round, text, name, onClose }: ShareRoundDialogProps & { round: ReplayRound }) {
  const [errorText, setErrorText] = useState<string | null>(null)
  const stem = name.replace(/\.(jsonl|json|txt)$/, '')
  const { recording, mission, facts, endMs, damage } = round.replayed
  const save = (format: ExportFormatName): void => {
    const result = exportFormats[format].write(
      { header: recording.header, mission, facts, endMs, damage },
      { key: null },
    )
    const [suffix, type] = FILE_TYPES[format]
    setErrorText(result.ok ? null : result.error)
    if (result.ok) saveFile(`${stem}${suffix}`, [...result.chunks], type)
  }
  return (
    <Dialog name="export" title={texts.title} onClose={onClose}>
      <ul class="export-list">
        <li>
          <Button kind="primary" icon="save" onClick={() => saveFile(name, [text], 'application/x-ndjson')}>
            {texts.recording}
          </Button>
          <span>{texts.recordingNote}</span>
        </li>
        {(Object.keys(texts.forms) as ExportFormatName[]).map(format => (
          <li key={format}>
            <Button icon="save" onClick={() => save(format)}>
              {texts.forms[format][0]}
            </Button>
            <span>{texts.forms[format][1]}</span>
          </li>
        ))}
      </ul>
      <p role="alert">{errorText}</p>
      <p class="quiet">{texts.noNames}</p>
    </Dialog>
  )
}
