import type { Translation } from '../language.ts'
import type { english } from '../loader.ts'

export const texts: Translation<typeof english> = {
  waitingForFile: name => `Esperando una parte de esta página (${name}). Seguimos intentándolo…`,
  waitingForServer: 'Esperando al servidor. Seguimos intentándolo…',
  missing: 'Un archivo de esta página no ha llegado. Revisa tu red y vuelve a cargar la página.',
  reload: 'Volver a cargar',
  close: 'Cerrar',
}
