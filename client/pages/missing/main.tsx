// The "not found" page, with a link to the start page.

import '../../style/index.css'
import './missing.css'
import { Wordmark } from '../../components/stage/brand.tsx'
import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { mountPage } from '../../components/mount.ts'
import { texts as all } from '#text/common'
import { pathTo } from '../../navigation/paths.ts'

const texts = all.missing

mountPage(
  `Netsplit: ${texts.title}`,
  <FogPanel>
    <main class="missing">
      <Wordmark sizePx={40} />
      <h1>{texts.title}</h1>
      <p>{texts.note}</p>
      <a class="button button-primary" href={pathTo('/')}>
        {texts.start}
      </a>
    </main>
  </FogPanel>,
)
