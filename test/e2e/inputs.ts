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
    for (let presses = 0; presses < 30; presses++) {
      // Ask once for each press: a menu that is opening can move the focus between two questions.
      const key = await findKey();
      if (key === 'Enter') break;
      await keyboard.press(key);
    }
    await expect(button).toBeFocused();
    await keyboard.press((await button.getAttribute('role')) === 'switch' ? 'Space' : 'Enter');
  },
};
