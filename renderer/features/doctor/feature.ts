import Stethoscope from '@lucide/svelte/icons/stethoscope';
import type { FeatureFactory } from '../../app/feature.ts';
import DoctorScreen from './DoctorScreen.svelte';
import { DoctorStore, setDoctor } from './doctor-store.svelte.ts';

/** Registers the Doctor area. */
export const createDoctorFeature: FeatureFactory = ({ session }) => {
  setDoctor(new DoctorStore(session));
  return { area: { id: 'doctor', icon: Stethoscope, screen: { component: DoctorScreen } } };
};
