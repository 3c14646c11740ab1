// Steps that the page tests of the replay share.

import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { texts } from '#text/replay'
import type { Site } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'

/** Chooses a file, or one with this content, in the first file input within `scope`. */
export async function chooseFile(tab: Tab, content: Recording | File | string, scope = ''): Promise<void> {
  const file =
    content instanceof File
      ? content
      : new File([typeof content === 'string' ? content : encodeRecording(content)], 'round.jsonl')
  await tab.user.upload(await tab.find(`${scope} input[type="file"]`), file)
}

/** Opens a file on the replay page of a new profile, and waits for its first moment. */
export async function openReplay(site: Site, content: Recording | File | string, hash = ''): Promise<Tab> {
  const tab = await site.visit(`/replay${hash}`)
  await chooseFile(tab, content)
  await tab.find('.replay-panes')
  return tab
}

/** Switches the truth to the sequence diagram. */
export async function showDiagram(tab: Tab): Promise<void> {
  await tab.user.click(await tab.find('[role="radio"]', texts.panes.views.diagram))
  await tab.find('.seq-drawing')
}

export async function openTool(tab: Tab, tool: 'share' | 'export'): Promise<void> {
  for (const name of [texts.tools.menu, texts.tools[tool]]) await tab.click('button', name)
}
