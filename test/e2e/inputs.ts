import { expect, type Locator } from '@playwright/test';

/** Presses a control with the mouse, or reaches and presses it with the keyboard. */
export const INPUTS = {
  mouse: (button: Locator) => button.click(),
  async keyboard(button: Locator) {
    const { keyboard } = button.page();
    await expect(button).toBeEnabled();
    const findKey = () =>
      button.evaluate((target) => {
        const position = (document.activeElement ?? document.body).compareDocumentPosition(target);
        return position === 0 ? 'Enter' : position & Node.DOCUMENT_POSITION_FOLLOWING ? 'Tab' : 'Shift+Tab';
      });
    for (let presses = 0; presses < 30 && (await findKey()) !== 'Enter'; presses++)
      await keyboard.press(await findKey());
    await expect(button).toBeFocused();
    await keyboard.press((await button.getAttribute('role')) === 'switch' ? 'Space' : 'Enter');
  },
};
