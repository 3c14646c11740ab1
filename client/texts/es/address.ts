import type { english } from '../address.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  loopback:
    'Los estudiantes no pueden abrir esta dirección: es la de su propia máquina. Abre esta página con la dirección de red del servidor.',
  container:
    'Los estudiantes no pueden abrir esta dirección: es la de un contenedor. Publica su puerto y abre esta página con la dirección de red de la máquina anfitriona.',
  private: {
    later: 'Esta dirección solo funciona en esta red, mientras el servidor siga en marcha y la conserve.',
    homework:
      'Esta dirección solo funciona en esta red. El servidor debe seguir en marcha y accesible en ella hasta la fecha de entrega.',
  },
  otherwise: {
    later: 'Para usarla desde casa, ejecuta Netsplit en una dirección pública.',
    homework: 'Si no, los estudiantes la abren en clase, dejan la página abierta y entregan un código o un archivo.',
  },
}
