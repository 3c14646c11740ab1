import type { english } from '../boot.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  missingFeatures: names => `A este navegador le falta lo que Netsplit necesita: ${names}.`,
  supportedBrowsers: (chrome, firefox, safari) =>
    `Usa Chrome o Edge ${chrome}, Firefox ${firefox}, Safari ${safari}, o uno más nuevo.`,
  failed:
    'Algo ha fallado en esta página. Vuelve a cargarla: conservas tu puesto o tu clase. Si falla otra vez, informa de esto:',
  reload: 'Volver a cargar',
  close: 'Cerrar',
}
